package dev.roster.system.cloud;

import io.etcd.jetcd.KV;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/** What the clients of a {@link Crowd} did and were told, in any order. Times are those of {@link #now}. Any thread may add. */
final class History {

    private static final long BEGIN = System.nanoTime();

    private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();

    sealed interface Entry {}

    /**
     * An instance, known by its port, that sent heartbeats and then fell silent.
     *
     * @param born when its first heartbeat was acknowledged
     * @param lastSent when its last heartbeat was sent
     * @param died when that one was acknowledged
     */
    record Life(String client, int port, long born, long lastSent, long died) implements Entry {}

    /** The instances that a member showed as healthy. */
    record Lookup(String reader, long began, long ended, Set<Integer> ports) implements Entry {}

    /** A counter was raised to a value, and that was acknowledged at a time. */
    record Write(Counter counter, long value, long ended) implements Entry {}

    record Read(Counter counter, String reader, long value, long began) implements Entry {}

    /** The time for which a session could rely on the lock. */
    record Hold(String session, long from, long until) implements Entry {}

    /** A heartbeat was acknowledged at a time, by a member in a term. */
    record Pulse(long at, long term) implements Entry {}

    /** A time in which no lease may end, and after which each has a full period at most. */
    record Respite(Cause cause, long from, long until) implements Entry {}

    enum Cause {
        ELECTION, STANDSTILL, START
    }

    enum Counter {
        /** Read from a member's replica, which may be a moment behind. */
        CONFIG,

        /** Read linearizably. */
        KV
    }

    /** Returns milliseconds on a clock that does not jump. */
    static long now() {
        return (System.nanoTime() - BEGIN) / 1_000_000;
    }

    void add(Entry entry) {
        entries.add(entry);
    }

    <T extends Entry> List<T> all(Class<T> kind) {
        return entries.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
