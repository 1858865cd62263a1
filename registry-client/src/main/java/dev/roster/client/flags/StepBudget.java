package dev.roster.client.flags;

/** Bounds the work of evaluating many flags for one request. Not thread-safe. */
public final class StepBudget {

    /** Limit (Feature flags): Steps of all flags in one OFREP request; after that, each flag has 100. */
    private static final int MAX_STEPS = 1_000_000;

    /** Enough for an ordinary rule, so that expensive flags do not stop the others. */
    private static final int LEAST_STEPS = 100;

    private long left = MAX_STEPS;

    long allowance() {
        return Math.max(LEAST_STEPS, Math.min(left, Evaluation.MAX_STEPS));
    }

    void spend(long steps) {
        left -= steps;
    }
}
