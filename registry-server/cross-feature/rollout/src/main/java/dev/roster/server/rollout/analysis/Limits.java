package dev.roster.server.rollout.analysis;

import dev.roster.routing.CanaryPlan;
import dev.roster.routing.LatencyBuckets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.ToDoubleBiFunction;

/**
 * How much worse than its baseline a candidate may be. It exceeds a limit surely if the confidence bounds show it, and
 * apparently if the observed values do.
 *
 * @param errorIncrease by how much its rate of failures, from 0 to 1, may exceed the baseline's
 * @param latencyRatio how many times the baseline's 95th percentile its own may be
 * @param warmUp how long its latencies are ignored, since a new JVM and new caches are slow at first
 */
public record Limits(double errorIncrease, double latencyRatio, Duration warmUp) {
    private static final Duration MAX_WARM_UP = Duration.ofSeconds(30);

    /** A smaller increase never counts, however fast the baseline is. */
    private static final double MIN_LATENCY_INCREASE_MILLIS = 20;

    /** Returns the limits of a canary. */
    public static Limits of(CanaryPlan plan) {
        return new Limits(plan.maxErrorIncrease() / 100, plan.maxLatencyRatio(), warmUpOf(plan.interval()));
    }

    /** Returns the limits of a configuration change that is judged for so long. They equal a canary's defaults. */
    public static Limits of(Duration step) {
        return new Limits(0.01, 2, warmUpOf(step));
    }

    private static Duration warmUpOf(Duration step) {
        return Collections.min(List.of(step.dividedBy(2), MAX_WARM_UP));
    }

    public boolean isSurelyExceeded(Failure failure, CallCounts candidate, CallCounts baseline) {
        return isApparentlyExceeded(failure, candidate, baseline)
                && failure.lowerBound(candidate) > failure.allowed(failure.upperBound(baseline), errorIncrease);
    }

    public boolean isApparentlyExceeded(Failure failure, CallCounts candidate, CallCounts baseline) {
        return failure.rate(candidate) > failure.allowed(failure.rate(baseline), errorIncrease);
    }

    public boolean isSurelySlower(CallCounts candidate, CallCounts baseline) {
        return isSurelySlower(candidate, baseline, CallCounts.TAIL);
    }

    /**
     * Judges the sum of all calls after the warm-up, in a step of that age. A sum does not show whether the slowness is over, so
     * it must have more slow calls than a warm-up that lasts half as long again would explain.
     */
    public boolean isSurelySlower(CallCounts candidate, CallCounts baseline, Duration age) {
        return age.compareTo(warmUp.multipliedBy(2)) >= 0 && isSurelySlower(candidate, baseline,
                CallCounts.TAIL + warmUp.toMillis() / 2.0 / age.minus(warmUp).toMillis());
    }

    private boolean isSurelySlower(CallCounts candidate, CallCounts baseline, double slowShare) {
        return isApparentlySlower(candidate, baseline) && ConfidenceSequence.lower(
                candidate.slowerThan(LatencyBuckets.of(allowedMillis(baseline, ConfidenceSequence::upper))),
                candidate.calls()) > slowShare;
    }

    public boolean isApparentlySlower(CallCounts candidate, CallCounts baseline) {
        return baseline.calls() > 0 && candidate.estimateSlowerThan(allowedMillis(baseline)) > CallCounts.TAIL
                * candidate.calls();
    }

    double allowedMillis(CallCounts baseline) {
        return allowedMillis(baseline, (hits, trials) -> (double) hits / trials);
    }

    private double allowedMillis(CallCounts baseline, ToDoubleBiFunction<Long, Long> share) {
        int bucket = 0;
        while (bucket < LatencyBuckets.COUNT - 1
                && share.applyAsDouble(baseline.slowerThan(bucket), baseline.calls()) > CallCounts.TAIL) {
            bucket++;
        }
        double p95 = LatencyBuckets.upperMillis(bucket);
        return Math.max(p95 * latencyRatio, p95 + MIN_LATENCY_INCREASE_MILLIS);
    }
}
