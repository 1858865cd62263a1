package dev.roster.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code canary} section of a service's routing rules.
 *
 * @param version the new version
 * @param baseline the version that it is compared with; null for all others
 * @param steps the percentages of requests that it gets before promotion, ascending
 * @param interval the minimum duration of a step, from its first reported call
 * @param sticky the header whose value decides the version, null to choose at random
 * @param minCalls how many calls each side needs in a step
 * @param maxErrorIncrease by how many percentage points its error rate may exceed the baseline's
 * @param maxLatencyRatio how many times the baseline's 95th percentile its own may be
 */
public record CanaryPlan(String version, @Nullable String baseline, List<Integer> steps, Duration interval,
        @Nullable String sticky, int minCalls, double maxErrorIncrease, double maxLatencyRatio) {

    /** Limit (Canaries): Steps of a canary. */
    private static final int MAX_STEPS = 10;

    private static final Pattern INTERVAL = Pattern.compile("[1-9][0-9]{0,3}[smh]");

    public CanaryPlan {
        steps = List.copyOf(steps);
    }

    /** Returns the rule that gives the new version its current share; none if the share is of another version. */
    public RoutingRule rule(@Nullable CanaryShare share) {
        int percent = share != null && share.version().equals(version) ? share.percent() : 0;
        List<Destination> to = new ArrayList<>(List.of(new Destination(version, List.of(), Map.of(), percent)));
        if (baseline != null) {
            to.add(new Destination(baseline, List.of(), Map.of(), 100 - percent));
        }
        return new RoutingRule("canary", Map.of(), List.of(), to, sticky, true);
    }

    static CanaryPlan read(Field field) {
        field.only("version", "baseline", "steps", "interval", "sticky", "min-calls", "max-error-increase",
                "max-latency-ratio");
        String version = field.get("version").text();
        String baseline = field.get("baseline").optionalText();
        if (version.equals(baseline)) {
            throw field.get("baseline").invalid("the version that the canary replaces");
        }
        String sticky = field.get("sticky").optionalText();
        if (sticky != null) {
            RulesReader.checkHeader(field.get("sticky"), sticky);
        }
        return new CanaryPlan(version, baseline, readSteps(field.get("steps")), readInterval(field.get("interval")),
                sticky, integer(field.get("min-calls"), 1, 1_000_000, 200),
                field.get("max-error-increase").number(0, 100, 1), field.get("max-latency-ratio").number(1, 1000, 2));
    }

    private static List<Integer> readSteps(Field field) {
        List<Integer> steps = new ArrayList<>();
        for (Field step : field.elements(1, MAX_STEPS)) {
            int percent = integer(step, 1, 100, 0);
            if (percent == 100 || percent <= (steps.isEmpty() ? 0 : steps.get(steps.size() - 1))) {
                throw step.invalid("ascending percentages below 100; promotion follows the last step");
            }
            steps.add(percent);
        }
        return steps.isEmpty() ? List.of(5, 25, 50) : steps;
    }

    private static Duration readInterval(Field field) {
        String text = Objects.toString(field.value(), "5m");
        if (!INTERVAL.matcher(text).matches()) {
            throw field.invalid("a duration such as 30s, 5m or 1h");
        }
        return Duration.parse("PT" + text);
    }

    private static int integer(Field field, int min, int max, int otherwise) {
        double number = field.number(min, max, otherwise);
        if (number != Math.rint(number)) {
            throw field.invalid("a whole number");
        }
        return (int) number;
    }
}
