package dev.roster.server.rollout.routing;

import dev.roster.routing.KnownVersions;
import dev.roster.routing.Routes;
import dev.roster.routing.RoutingRules;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigChanges;
import dev.roster.server.config.ConfigView;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.TrafficSplit;
import dev.roster.server.registry.TrafficSplits;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Optional;

/** Gives the registry the shares of requests that meet no condition, which is all that weights can express. */
public final class RuleSplits implements TrafficSplits {

    @Override
    public List<KeyRange> ranges(NamespaceName namespace) {
        return List.of(ConfigChanges.currentVersions(namespace, RoutingRules.ITEM_PREFIX),
                CanaryKeys.histories(namespace));
    }

    @Override
    public Optional<ServiceKey> serviceOf(Key key) {
        return CanaryKeys.HISTORIES.contains(key)
                ? Optional.of(CanaryKeys.serviceOf(key))
                : RoutingItems.serviceOf(ConfigChanges.item(key));
    }

    @Override
    public Optional<TrafficSplit> find(ReadView view, ServiceKey service) {
        return RoutingItems.find(view, service)
                .or(() -> view.find(CanaryKeys.history(service)).map(_ -> RoutingRules.NONE))
                .map(rules -> (definition, serving) -> new Routes<>(rules, KnownVersions.in(definition.metadata()),
                        serving, RegisteredInstance::labels).unconditional());
    }

    @Override
    public long changedAt(ReadView view, ServiceKey service) {
        return RoutingItems.itemOf(service).stream().flatMapToLong(new ConfigView(view)::changeRevisions).max()
                .orElse(0);
    }
}
