package dev.roster.server.store.raft.disk;

import java.time.Duration;
import java.util.Arrays;

/** The durations of the last syncs of the log, by which a leader finds a member with a faster disk. Thread-safe. */
public final class RecentSyncs {

    /** So many that one slow sync changes no leader. */
    private static final int KEPT = 10;

    /** How much faster a successor must be. */
    private static final int FACTOR = 4;

    private final long[] nanos = new long[KEPT];
    private long count;

    public synchronized void add(long duration) {
        nanos[(int) (count++ % KEPT)] = duration;
    }

    /** Returns the shortest of the last syncs; zero until there were enough. */
    public synchronized Duration fastest() {
        return Duration.ofNanos(Arrays.stream(nanos).min().orElseThrow());
    }

    public synchronized boolean areMuchFasterThan(Duration other) {
        return count > 0 && Arrays.stream(nanos).max().orElseThrow() * FACTOR < other.toNanos();
    }
}
