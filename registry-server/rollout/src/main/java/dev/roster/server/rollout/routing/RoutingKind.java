package dev.roster.server.rollout.routing;

import dev.roster.routing.CanaryPlan;
import dev.roster.routing.InvalidRulesException;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRule.Share;
import dev.roster.routing.RoutingRules;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.check.CheckFinding;
import dev.roster.server.config.check.ItemKind;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Rejects invalid routing rules, and warns of subsets without an instance and of rules that are never reached. */
public final class RoutingKind implements ItemKind {

    @Override
    public boolean covers(String item) {
        return RoutingRules.serviceOf(item).isPresent();
    }

    @Override
    public List<CheckFinding> check(Document document) {
        try {
            ServiceKey service = RoutingItems
                    .serviceOf(new ItemKey(document.namespace(), new ItemName(document.item())))
                    .orElseThrow(() -> new InvalidRulesException("", document.item() + " names no service",
                            "a name such as " + RoutingRules.itemName("orders")));
            RoutingRules rules = RoutingItems.parse(document.format(), document.content());
            return document.mayRead(service.place()) ? warnings(document, service, rules) : List.of();
        } catch (InvalidRulesException e) {
            return List.of(document.error(e.path(), e.problem(), e.expected()));
        }
    }

    private static List<CheckFinding> warnings(Document document, ServiceKey service, RoutingRules rules) {
        List<RegisteredInstance> serving = RoutingItems.serving(new RegistryView(document.view()).service(service));
        List<CheckFinding> warnings = new ArrayList<>();
        String takesAll = null;
        for (int i = 0; i < rules.rules().size(); i++) {
            RoutingRule rule = rules.rules().get(i);
            String path = "rules[" + i + "]";
            if (takesAll != null && !rule.isUnconditional()) {
                warnings.add(document.warning(path, path + " is not reached while " + takesAll + " has instances",
                        "rules with conditions first"));
            }
            takesAll = takesAll == null && rule.isUnconditional() ? path : takesAll;
            List<Share<RegisteredInstance>> shares = rule.split(serving, RegisteredInstance::labels);
            for (int j = 0; j < shares.size(); j++) {
                if (shares.get(j).instances().isEmpty() && shares.get(j).percent() > 0) {
                    warnings.add(document.warning(path + ".to[" + j + "]",
                            "no healthy instance of " + service.name() + (j < rule.to().size()
                                    ? " matches " + rule.to().get(j).selector()
                                    : " is left for the remaining " + rule.remainder() + " percent"),
                            "at least one; until then these requests "
                                    + (rule.fallback() ? "go to other instances" : "fail")));
                }
            }
        }
        CanaryPlan canary = rules.canary();
        if (canary != null) {
            missingVersion(document, "canary.version", canary.version(), serving).ifPresent(warnings::add);
            missingVersion(document, "canary.baseline", canary.baseline(), serving).ifPresent(warnings::add);
        }
        return warnings;
    }

    private static Optional<CheckFinding> missingVersion(Document document, String path, @Nullable String version,
            List<RegisteredInstance> serving) {
        return version == null || serving.stream().anyMatch(one -> version.equals(one.labels().version()))
                ? Optional.empty()
                : Optional.of(document.warning(path, "no healthy instance has version " + version,
                        "at least one; until then the canary waits"));
    }
}
