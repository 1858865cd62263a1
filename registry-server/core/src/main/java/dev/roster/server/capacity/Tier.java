package dev.roster.server.capacity;

/** A kind of write, and the size of the store at which it ends. */
enum Tier {
    LARGE(0), LARGE_IN_INCIDENT(1), SMALL(2), SMALL_IN_INCIDENT(3);

    /** The engine accepts four steps beyond the limit. The last is for deletions and the audit log. */
    static final int STEPS_PER_LIMIT = 64;

    private final int stepsBeyondLimit;

    Tier(int stepsBeyondLimit) {
        this.stepsBeyondLimit = stepsBeyondLimit;
    }

    static Tier of(long bytes, boolean incident) {
        if (bytes > Owner.SMALL_BYTES) {
            return incident ? LARGE_IN_INCIDENT : LARGE;
        }
        return incident ? SMALL_IN_INCIDENT : SMALL;
    }

    long end(long limit) {
        return limit + stepsBeyondLimit * (limit / STEPS_PER_LIMIT);
    }
}
