package dev.roster.server.rollout.analysis;

/** The ways in which a request fails. */
public enum Failure {
    ERROR("failed"), CLIENT_ERROR("got a 4xx status"), TIMEOUT("timed out");

    /** Callers cause most 4xx statuses, and they vary with the mix of requests. */
    private static final double MIN_CLIENT_ERROR_INCREASE = 0.05;

    private final String verb;

    Failure(String verb) {
        this.verb = verb;
    }

    long hits(CallCounts counts) {
        return switch (this) {
            case ERROR -> counts.errors();
            case CLIENT_ERROR -> counts.clientErrors();
            case TIMEOUT -> counts.timeouts();
        };
    }

    long trials(CallCounts counts) {
        return counts.calls() + (this == TIMEOUT ? counts.timeouts() : 0);
    }

    /** Returns the observed rate; 0 without requests. */
    double rate(CallCounts counts) {
        return (double) hits(counts) / Math.max(1, trials(counts));
    }

    /** Returns three standard deviations of the difference between two rates that have so many hits together. */
    static double chance(long hits, long trials, long otherTrials) {
        double pooled = (double) hits / (trials + otherTrials);
        return 3 * Math.sqrt(pooled * (1 - pooled) * (1.0 / trials + 1.0 / otherTrials));
    }

    double lowerBound(CallCounts counts) {
        return ConfidenceSequence.lower(hits(counts), trials(counts));
    }

    double upperBound(CallCounts counts) {
        return ConfidenceSequence.upper(hits(counts), trials(counts));
    }

    /** Returns the highest rate that a candidate may have. Long polls look like timeouts, so those have to double. */
    double allowed(double baseline, double increase) {
        return switch (this) {
            case ERROR -> baseline + increase;
            case CLIENT_ERROR -> baseline * (2 - baseline) + Math.max(increase, MIN_CLIENT_ERROR_INCREASE);
            case TIMEOUT -> 2 * baseline + increase;
        };
    }

    /** Returns a text such as "5 of 20 requests failed, against 0 of 80". */
    public String describe(CallCounts candidate, CallCounts baseline) {
        return hits(candidate) + " of " + trials(candidate) + " requests " + verb + ", against " + hits(baseline)
                + " of " + trials(baseline);
    }
}
