package dev.roster.server.rollout.routing;

import dev.roster.routing.CanaryShare;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRules;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigChanges;
import dev.roster.server.config.ConfigView;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.ServiceKey;
import dev.roster.server.registry.TrafficSplit;
import dev.roster.server.registry.TrafficSplits;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Optional;

/** Gives the registry the first rule without conditions that has instances, which is all that weights can express. */
public final class RuleSplits implements TrafficSplits {

    @Override
    public List<KeyRange> ranges(NamespaceName namespace) {
        return List.of(ConfigChanges.currentVersions(namespace, RoutingRules.ITEM_PREFIX));
    }

    @Override
    public Optional<ServiceKey> serviceOf(Key key) {
        return RoutingItems.serviceOf(ConfigChanges.item(key));
    }

    @Override
    public Optional<TrafficSplit> find(ReadView view, ServiceKey service) {
        return RoutingItems.find(view, service)
                .map(rules -> (definition, serving) -> rules.effective(CanaryShare.in(definition.metadata())).stream()
                        .filter(RoutingRule::isUnconditional)
                        .map(rule -> rule.activeShares(serving, RegisteredInstance::labels))
                        .filter(shares -> !shares.isEmpty()).findFirst().orElse(List.of()));
    }

    @Override
    public long changedAt(ReadView view, ServiceKey service) {
        return RoutingItems.itemOf(service).stream().flatMapToLong(new ConfigView(view)::changeRevisions).max()
                .orElse(0);
    }
}
