package dev.roster.server.store;

import java.time.Duration;

/** What follows, step by step, while a member's Raft thread runs no task, as when its disk hangs. */
public enum Blocked {
    /** As the leader, it no longer concludes anything from voters that do not call: they may have elected another. */
    MAY_BE_REPLACED(1),
    /** It tells the others that it takes no writes. Otherwise a healthy member would step aside on its word. */
    NO_PART_OF_A_QUORUM(2),
    /** Its probe for writers fails. */
    READ_ONLY(5),
    /** It counts as stalled. This is longer than an election and a slow sync together. */
    STALLED(10),
    /** If it has stepped aside, its liveness probe fails. */
    WORTH_A_RESTART(60);

    private final int seconds;

    Blocked(int seconds) {
        this.seconds = seconds;
    }

    /** Returns how long the thread must have been blocked. */
    public Duration after() {
        return Duration.ofSeconds(seconds);
    }

    /** Returns whether a thread that has been blocked for so long has reached this step. */
    public boolean isReachedBy(Duration blockedFor) {
        return blockedFor.compareTo(after()) >= 0;
    }
}
