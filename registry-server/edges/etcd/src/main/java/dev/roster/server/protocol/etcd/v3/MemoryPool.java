package dev.roster.server.protocol.etcd.v3;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Memory for which responses queue. The caller that holds least goes first, and otherwise the earliest claim. A
 * connection gets half of the pool, or a single response of any size. Thread-safe.
 */
final class MemoryPool {
    private final long capacity;
    private final Set<Claim> waiting = new LinkedHashSet<>();
    private final Map<String, Long> byCaller = new HashMap<>();
    private final Map<Object, Long> byConnection = new HashMap<>();
    private long used;

    MemoryPool(long capacity) {
        this.capacity = capacity;
    }

    /** Queues a claim, which is granted at once if it is its turn. */
    Claim claim(String caller, Object connection, long bytes) {
        // Counted so that no two oversized responses exist at once, but others can pass beside one.
        Claim claim = new Claim(caller, connection, Math.min(bytes, capacity / 2 + 1));
        synchronized (this) {
            waiting.add(claim);
        }
        grant();
        return claim;
    }

    synchronized int waiting() {
        return waiting.size();
    }

    private void grant() {
        for (Claim next = takeNext(); next != null; next = takeNext()) {
            next.granted.complete(true);
        }
    }

    private synchronized @Nullable Claim takeNext() {
        Claim next = waiting.stream().filter(Claim::isWithinShare)
                .min(Comparator.comparingLong(claim -> byCaller.getOrDefault(claim.caller, 0L))).orElse(null);
        if (next == null || used + next.bytes > capacity) {
            return null;
        }
        waiting.remove(next);
        next.held = true;
        next.count(next.bytes);
        return next;
    }

    /** A part of the pool, or a place in its queue. */
    final class Claim {
        private final CompletableFuture<Boolean> granted = new CompletableFuture<>();
        private final String caller;
        private final Object connection;
        private final long bytes;
        private volatile boolean held;

        private Claim(String caller, Object connection, long bytes) {
            this.caller = caller;
            this.connection = connection;
            this.bytes = bytes;
        }

        /** Returns a future that is cancelled if the claim is released before its turn. */
        CompletableFuture<Boolean> granted() {
            return granted;
        }

        boolean isHeld() {
            return held;
        }

        /** Returns whether another connection waits for more than its own responses. */
        boolean blocksOthers() {
            synchronized (MemoryPool.this) {
                return waiting.stream()
                        .anyMatch(other -> !other.connection.equals(connection) && other.isWithinShare());
            }
        }

        void release() {
            synchronized (MemoryPool.this) {
                waiting.remove(this);
                if (held) {
                    held = false;
                    count(-bytes);
                }
            }
            granted.cancel(false);
            grant();
        }

        private boolean isWithinShare() {
            Long own = byConnection.get(connection);
            return own == null || own + bytes <= capacity / 2;
        }

        private void count(long change) {
            used += change;
            byCaller.merge(caller, change, Long::sum);
            byCaller.remove(caller, 0L);
            byConnection.merge(connection, change, Long::sum);
            byConnection.remove(connection, 0L);
        }
    }
}
