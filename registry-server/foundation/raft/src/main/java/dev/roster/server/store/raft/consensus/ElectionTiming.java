package dev.roster.server.store.raft.consensus;

import io.atomix.utils.concurrent.ThreadContext;
import java.time.Duration;

/** When a member may campaign, and how long it waits for votes. Used by the Raft thread only. */
public final class ElectionTiming {

    /** The most that a candidate waits, in election timeouts. */
    private static final int LONGEST_CANDIDACY = 10;

    /** How long a leader that has stepped down does not campaign, in election timeouts. */
    private static final int REST = 5;

    /** What the last vote took here, or at a member that was asked for it. */
    private long voteNanos;
    private long slowestResponseNanos;
    private boolean resting;

    /** Records how long it took to store a vote. A member that is asked also stores the term, which takes as long again. */
    void voteStored(long nanos) {
        voteNanos = Math.max(2 * nanos, slowestResponseNanos);
        slowestResponseNanos = 0;
    }

    /** Records how long another member took to respond to a request for its vote. */
    void voteReceived(long nanos) {
        slowestResponseNanos = Math.max(slowestResponseNanos, nanos);
    }

    /** A candidate waits longer when votes take long, as on slow disks: it would give up before any arrives. */
    Duration timeoutOfCandidate(Duration configured) {
        return Duration
                .ofNanos(Math.clamp(2 * voteNanos, configured.toNanos(), LONGEST_CANDIDACY * configured.toNanos()));
    }

    /** Leaves the next election to the others. */
    void rest(ThreadContext raftThread, Duration electionTimeout) {
        resting = true;
        raftThread.schedule(electionTimeout.multipliedBy(REST), () -> resting = false);
    }

    public boolean isResting() {
        return resting;
    }
}
