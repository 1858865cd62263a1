package dev.roster.server.capacity;

/** A kind of write, and the size of the store at which it ends. A caller has a separate share in each. */
enum Tier {
    LARGE(0), LARGE_IN_INCIDENT(1), SMALL(2),

    /** Writes a whole flag set, so it must outlast rollbacks whatever its size. */
    KILL_SWITCH(2.5),

    SMALL_IN_INCIDENT(3),

    /** These two are the way out, which a caller's other steps must not close. */
    ACCESS(3), MAKING_ROOM(3);

    /** The engine accepts four steps beyond the limit. The last is for deletions and the audit log. */
    static final int STEPS_PER_LIMIT = 64;

    private final double stepsBeyondLimit;

    Tier(double stepsBeyondLimit) {
        this.stepsBeyondLimit = stepsBeyondLimit;
    }

    static Tier of(long bytes, boolean incident) {
        if (bytes > Owner.SMALL_BYTES) {
            return incident ? LARGE_IN_INCIDENT : LARGE;
        }
        return incident ? SMALL_IN_INCIDENT : SMALL;
    }

    /** Returns whether a caller's share is half of what is left, instead of a fixed part. */
    boolean isHalved() {
        return this == LARGE_IN_INCIDENT || this == KILL_SWITCH;
    }

    long end(long limit) {
        long step = limit / STEPS_PER_LIMIT;
        return limit + (long) (stepsBeyondLimit * step);
    }
}
