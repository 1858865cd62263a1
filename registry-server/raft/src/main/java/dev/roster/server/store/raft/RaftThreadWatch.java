package dev.roster.server.store.raft;

import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Measures for how long the Raft thread has run no task, as when a sync hangs. Such a member keeps its role and its leader,
 * so nothing else shows the fault. It counts checks rather than time, so that a pause of the whole process does not count.
 *
 * <p>{@link #look} is for one thread that never waits for the disk, the rest for any.
 */
final class RaftThreadWatch {

    private final Executor raftThread;
    private final Duration interval;
    private volatile boolean probing;
    private volatile long missed;

    /** @param interval the time between two calls of {@link #look} */
    RaftThreadWatch(Executor raftThread, Duration interval) {
        this.raftThread = raftThread;
        this.interval = interval;
    }

    void look() {
        if (probing) {
            missed = missed() + 1;
        } else {
            missed = 0;
            probing = true;
            raftThread.execute(() -> probing = false);
        }
    }

    private long missed() {
        return missed;
    }

    Duration blockedFor() {
        return interval.multipliedBy(missed);
    }
}
