package dev.roster.server.rollout.analysis;

import java.util.stream.Stream;

/**
 * The baseline of a change that no other instance can be compared with. An outage that has ended is left out, or it would
 * excuse the next bad change. Errors and pauses that keep coming stay in, or they would fail a good one.
 */
final class TimeBefore {
    /** An outage has ended if it does not show in this many milliseconds before the change. */
    static final long JUST_BEFORE = 10_000;

    /** Anything less than an outage must not show for this long. */
    private static final long CALM = 60_000;
    private static final long LENGTH = 300_000;

    private TimeBefore() {}

    /** @param last the age of the baseline's last report */
    static CallCounts of(Traffic baseline, long last, Limits limits) {
        CallCounts justBefore = baseline.between(last + JUST_BEFORE, 0);
        CallCounts calm = baseline.between(last + CALM, 0);
        return baseline.sum(span -> {
            long age = span.to() - last;
            return age <= LENGTH
                    && !(age > JUST_BEFORE
                            && isWorse(span.counts(), justBefore, limits, ErrorWindow.FAILING_PERCENT / 100.0))
                    && !(age > CALM && isWorse(span.counts(), calm, limits, limits.errorIncrease()));
        });
    }

    private static boolean isWorse(CallCounts earlier, CallCounts later, Limits limits, double margin) {
        double slow = limits.allowedMillis(later);
        return exceeds(earlier.estimateSlowerThan(slow), earlier.calls(), later.estimateSlowerThan(slow),
                later.calls(), margin)
                || Stream.of(Failure.values()).anyMatch(failure -> exceeds(failure.hits(earlier),
                        failure.trials(earlier), failure.hits(later), failure.trials(later), margin));
    }

    /** Returns whether a rate is more than twice another, plus a margin, and beyond chance. */
    private static boolean exceeds(long hits, long trials, long otherHits, long otherTrials, double margin) {
        if (trials == 0 || otherTrials == 0) {
            return false;
        }
        double rate = (double) hits / trials;
        double other = (double) otherHits / otherTrials;
        return rate > 2 * other + margin && rate > other + Failure.chance(hits + otherHits, trials, otherTrials);
    }
}
