package dev.roster.console.routing;

import dev.roster.console.editor.Steps;
import dev.roster.routing.CanaryPlan;
import dev.roster.routing.InvalidRulesException;
import dev.roster.routing.RoutingRules;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The plan of a canary, as the rollout form holds it. */
record CanaryForm(Fields fields, Steps steps) {
    private static final CanaryPlan DEFAULTS = Objects
            .requireNonNull(RoutingRules.read(Map.of("canary", Map.of("version", "any"))).canary());

    /** Proposes the steps and limits of the last plan. Of several versions, it proposes the one that registered last, unless that was judged. */
    static CanaryForm like(@Nullable CanaryPlan last, List<RoutingEdit.Version> versions) {
        String newest = versions.stream().limit(1)
                .filter(one -> versions.size() > 1 && !one.promoted() && !one.rolledBack())
                .map(RoutingEdit.Version::name).findFirst().orElse("");
        CanaryPlan plan = last == null ? DEFAULTS : last;
        return new CanaryForm(new Fields(Map.of("version", newest, "interval", text(plan.interval()), "sticky",
                Objects.toString(plan.sticky(), ""), "min-calls", Fields.text(plan.minCalls()), "max-error-increase",
                Fields.text(plan.maxErrorIncrease()), "max-latency-ratio", Fields.text(plan.maxLatencyRatio()))),
                Steps.ofPercentages(plan.steps()));
    }

    private static String text(Duration interval) {
        if (interval.toSecondsPart() != 0) {
            return interval.toSeconds() + "s";
        }
        return interval.toMinutesPart() == 0 ? interval.toHours() + "h" : interval.toMinutes() + "m";
    }

    /** A registered version that is selected, or else the one that was typed. */
    String version() {
        return fields.get(fields.get("version").isEmpty() ? "other" : "version");
    }

    Map<String, Object> plan() {
        if (!fields.get("other").isEmpty() && !fields.get("other").equals(version())) {
            throw new InvalidRulesException("canary.version",
                    "canary.version is both '" + version() + "' and '" + fields.get("other") + "'", "one version");
        }
        Map<String, Object> plan = new LinkedHashMap<>(Map.of("version", version()));
        fields.copy(plan, text -> text, "baseline");
        plan.put("steps", steps.percentages().stream().map(Fields::number).toList());
        fields.copy(plan, text -> text, "interval", "sticky");
        fields.copy(plan, Fields::number, "min-calls", "max-error-increase", "max-latency-ratio");
        return plan;
    }
}
