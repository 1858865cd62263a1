package dev.roster.server.store.raft.health;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Measures for how long the Raft thread has run no task, as when a sync hangs. Such a member keeps its role and its leader,
 * so nothing else shows the fault. A pause of the whole process counts as one interval.
 *
 * <p>{@link #look} is for one thread that never waits for the disk, the rest for any.
 */
public final class RaftThreadWatch {

    private final Executor raftThread;
    private final Duration interval;
    private final LongSupplier nanoTime;
    private long lookedAt;
    private volatile boolean probing;
    private volatile Duration blockedFor = Duration.ZERO;

    /**
     * Creates a watch that counts the thread as running.
     *
     * @param interval the time between two calls of {@link #look}
     */
    public RaftThreadWatch(Executor raftThread, Duration interval, LongSupplier nanoTime) {
        this.raftThread = raftThread;
        this.interval = interval;
        this.nanoTime = nanoTime;
    }

    public void look() {
        long now = nanoTime.getAsLong();
        if (probing) {
            blockedFor = blockedFor().plusNanos(Math.min(now - lookedAt, interval.toNanos()));
        } else {
            blockedFor = Duration.ZERO;
            probing = true;
            raftThread.execute(() -> probing = false);
        }
        lookedAt = now;
    }

    public Duration blockedFor() {
        return blockedFor;
    }
}
