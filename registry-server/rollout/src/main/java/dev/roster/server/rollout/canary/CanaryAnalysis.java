package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CanaryReason;
import dev.roster.routing.CanaryPlan;
import dev.roster.routing.LatencyBuckets;
import java.time.Duration;

/**
 * Judges a step. It fails when the confidence bounds show that the new version exceeds a limit of the plan, and passes
 * when the observed values are within the limits. In between it waits for more calls.
 */
final class CanaryAnalysis {
    /** A new JVM is slow at first, so latency fails a step only after this time or the step's interval. */
    private static final Duration WARM_UP = Duration.ofMinutes(1);

    /** A smaller increase never counts, however fast the baseline is. */
    private static final double MIN_LATENCY_INCREASE_MILLIS = 20;

    private static final Estimate OBSERVED = (hits, trials) -> (double) hits / trials;

    private CanaryAnalysis() {}

    private interface Estimate {
        double share(long hits, long trials);
    }

    static CanaryReason judge(CanaryPlan plan, StepSample sample) {
        if (hasMoreErrors(plan, sample, ConfidenceSequence::lower, ConfidenceSequence::upper)) {
            return CanaryReason.ERRORS;
        }
        if (!sample.active() || Math.min(sample.canary().calls(), sample.baseline().calls()) < plan.minCalls()) {
            return CanaryReason.TOO_FEW_CALLS;
        }
        boolean due = sample.age().compareTo(plan.interval()) >= 0;
        if ((due || sample.age().compareTo(WARM_UP) >= 0)
                && isSlower(plan, sample, ConfidenceSequence::lower, ConfidenceSequence::upper)) {
            return CanaryReason.LATENCY;
        }
        if (!due) {
            return CanaryReason.INTERVAL;
        }
        return hasMoreErrors(plan, sample, OBSERVED, OBSERVED) || isSlower(plan, sample, OBSERVED, OBSERVED)
                ? CanaryReason.INCONCLUSIVE
                : CanaryReason.PASSED;
    }

    private static boolean hasMoreErrors(CanaryPlan plan, StepSample sample, Estimate canary, Estimate baseline) {
        return canary.share(sample.canary().errors(), sample.canary().calls())
                - baseline.share(sample.baseline().errors(), sample.baseline().calls()) > plan.maxErrorIncrease() / 100;
    }

    private static boolean isSlower(CanaryPlan plan, StepSample sample, Estimate canary, Estimate baseline) {
        int bucket = 0;
        while (bucket < LatencyBuckets.COUNT - 1
                && baseline.share(sample.baseline().slowerThan(bucket), sample.baseline().calls()) > CallCounts.TAIL) {
            bucket++;
        }
        double p95 = LatencyBuckets.upperMillis(bucket);
        int allowed = LatencyBuckets.of(Math.max(p95 * plan.maxLatencyRatio(), p95 + MIN_LATENCY_INCREASE_MILLIS));
        return canary.share(sample.canary().slowerThan(allowed), sample.canary().calls()) > CallCounts.TAIL;
    }
}
