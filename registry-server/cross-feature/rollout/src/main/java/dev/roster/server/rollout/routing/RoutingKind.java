package dev.roster.server.rollout.routing;

import dev.roster.routing.CanaryPlan;
import dev.roster.routing.InvalidRulesException;
import dev.roster.routing.KnownVersions;
import dev.roster.routing.Routes;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRule.Share;
import dev.roster.routing.RoutingRules;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.check.CheckFinding;
import dev.roster.server.config.check.ItemKind;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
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

    /** A canary has its own steps, and its plan must be in effect before the deployment. */
    @Override
    public boolean followsDefaultPlan() {
        return false;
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
        RegisteredService registered = new RegistryView(document.view()).service(service);
        Routes<RegisteredInstance> routes = RoutingItems.routes(rules, registered);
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
            List<Share<RegisteredInstance>> shares = routes.split(rule);
            for (int j = 0; j < shares.size(); j++) {
                if (shares.get(j).instances().isEmpty() && shares.get(j).percent() > 0) {
                    warnings.add(document.warning(path + ".to[" + j + "]",
                            "no healthy instance of " + service.name() + (j < rule.to().size()
                                    ? " matches " + rule.to().get(j).selector()
                                    : " is left for the remaining " + rule.remainder() + " percent")
                                    + ", so these requests " + (rule.fallback() ? "go to other instances" : "fail"),
                            "a target that has instances, or is about to"));
                }
            }
        }
        CanaryPlan canary = rules.canary();
        if (canary != null) {
            warnings.addAll(warnings(document, canary, registered));
        }
        return warnings;
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<CheckFinding> warnings(Document document, CanaryPlan canary, RegisteredService service) {
        List<RegisteredInstance> serving = RoutingItems.serving(service);
        KnownVersions known = KnownVersions.in(service.definition().metadata());
        if (known.stable().contains(canary.version())) {
            return List.of(document.warning("canary.version",
                    "version " + canary.version() + " is already promoted, so it is not judged again",
                    "a version of its own for each build"));
        }
        if (known.rejected().contains(canary.version())) {
            return List.of(document.warning("canary.version",
                    "version " + canary.version() + " was rolled back, and stays so until you restart its canary",
                    "a new version"));
        }
        List<CheckFinding> warnings = new ArrayList<>();
        missingVersion(document, "canary.version", canary.version(), serving).ifPresent(warnings::add);
        missingVersion(document, "canary.baseline", canary.baseline(), serving).ifPresent(warnings::add);
        String baseline = canary.baseline();
        if (baseline != null && (known.rejected().contains(baseline) || known.standby().contains(baseline))) {
            warnings.add(document.warning("canary.baseline",
                    "version " + baseline + " was rolled back or replaced, and would get requests again",
                    "the version that serves now, or no baseline"));
        }
        if (!serving.isEmpty() && serving.stream().allMatch(one -> canary.version().equals(one.labels().version()))) {
            warnings.add(document.warning("canary.version",
                    "all healthy instances have version " + canary.version()
                            + "; without a baseline, it gets all requests and is not judged",
                    "a version of its own for each build"));
        }
        return warnings;
    }

    private static Optional<CheckFinding> missingVersion(Document document, String path, @Nullable String version,
            List<RegisteredInstance> serving) {
        return version == null || serving.stream().anyMatch(one -> version.equals(one.labels().version()))
                ? Optional.empty()
                : Optional.of(document.warning(path,
                        "no healthy instance has version " + version + ", so the canary waits for one",
                        "a version that is deployed, or is about to be"));
    }
}
