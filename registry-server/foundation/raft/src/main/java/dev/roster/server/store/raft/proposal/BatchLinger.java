package dev.roster.server.store.raft.proposal;

import java.time.Duration;

/**
 * Decides when the next batch waits for more commands. Callers whose writes have just completed often write again at
 * once. Without a wait the first of them would take a log entry, its messages and its syncs for itself.
 *
 * <p>After a batch is applied, the next waits until as many new commands have arrived, but no longer than that batch
 * took, and {@link #MAX} at most. So commands that come one at a time never wait, nor does one on an idle member.
 * Read barriers in the log count as commands. Not thread-safe.
 */
final class BatchLinger {

    /** Callers of a busy member need about this long to write again; with 2 ms, registrations gained little. */
    static final Duration MAX = Duration.ofMillis(5);

    /** From this size on, the cost of the entry is small beside that of its commands. */
    static final int ENOUGH_COMMANDS = 32;

    private final long maxNanos;
    private int expected;
    private long deadline;

    BatchLinger(Duration max) {
        this.maxNanos = max.toNanos();
    }

    void applied(int commands, long sentAt, long now) {
        if (!isWaiting(now)) {
            expected = 0;
            deadline = now + Math.min(now - sentAt, maxNanos);
        }
        expected += commands;
    }

    void arrived() {
        expected = Math.max(0, expected - 1);
    }

    /** Returns how many more nanoseconds the queued commands wait; 0 to send them now. */
    long remaining(int queued, long now) {
        return isWaiting(now) && queued < ENOUGH_COMMANDS ? deadline - now : 0;
    }

    private boolean isWaiting(long now) {
        return expected > 0 && deadline - now > 0;
    }
}
