package dev.roster.spring.calls;

import dev.roster.routing.LatencyBuckets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Counts the requests that this application serves. Thread-safe; its lock is held for a few instructions. */
final class ServedCounter {
    /** A request that is open for so long counts as timed out, since a servlet cannot see that its caller has given up. */
    static final Duration OVERDUE = Duration.ofSeconds(5);

    /** The first requests of a new JVM may take that long without any fault. */
    static final Duration WARM_UP = Duration.ofSeconds(30);

    /** Health checks must not count as the traffic that promotes a canary, whatever their path. */
    private static final List<String> PROBES = List.of("kube-probe/", "ELB-HealthChecker/", "GoogleHC/", "Envoy/HC",
            "Consul Health Check", "Prometheus/", "Roster-Check");

    private final Predicate<String> isManagement;
    private final LongSupplier nanoTime;

    /** A ring of the open requests, the oldest first. It needs no hashing and no node beside the request. */
    private final Open ring = new Open(0);
    private final int[] latencies = new int[LatencyBuckets.COUNT];
    private int errors;
    private int clientErrors;
    private int timeouts;
    private int consecutiveErrors;
    private boolean hasServed;
    private long warmAt;

    /** The requests of a period. */
    record Counts(int errors, int clientErrors, int timeouts, int consecutiveErrors, List<Integer> latencies) {
        static final Counts NONE = new Counts(0, 0, 0, 0, List.of());

        boolean isEmpty() {
            return latencies.isEmpty() && timeouts == 0;
        }

        double failedShare() {
            return (double) (errors + clientErrors + timeouts)
                    / Math.max(1, latencies.stream().mapToInt(Integer::intValue).sum() + timeouts);
        }

        Counts followedBy(Counts later) {
            return new Counts(errors + later.errors, clientErrors + later.clientErrors, timeouts + later.timeouts,
                    later.consecutiveErrors, IntStream.range(0, Math.max(latencies.size(), later.latencies.size()))
                            .mapToObj(bucket -> in(bucket) + later.in(bucket)).toList());
        }

        private int in(int bucket) {
            return bucket < latencies.size() ? latencies.get(bucket) : 0;
        }
    }

    /** A request that has begun. */
    static final class Open {
        private final long started;
        private Open previous = this;
        private Open next = this;

        private Open(long started) {
            this.started = started;
        }

        /** Returns false if it had been removed before. */
        @SuppressWarnings("ReferenceEquality")
        private boolean remove() {
            boolean linked = next != this;
            previous.next = next;
            next.previous = previous;
            previous = this;
            next = this;
            return linked;
        }
    }

    /** @param isManagement whether a path belongs to probes and metrics, which say nothing about the application's work */
    ServedCounter(Predicate<String> isManagement, LongSupplier nanoTime) {
        this.isManagement = isManagement;
        this.nanoTime = nanoTime;
    }

    /** Returns null for a request that is not counted. */
    @Nullable
    Open begin(String path, @Nullable String userAgent) {
        if (isManagement.test(path) || (userAgent != null && isProbe(userAgent))) {
            return null;
        }
        Open request = new Open(nanoTime.getAsLong());
        synchronized (this) {
            if (!hasServed) {
                hasServed = true;
                warmAt = request.started + WARM_UP.toNanos();
            }
            request.previous = ring.previous;
            request.next = ring;
            ring.previous.next = request;
            ring.previous = request;
        }
        return request;
    }

    private static boolean isProbe(String userAgent) {
        for (String probe : PROBES) {
            if (userAgent.startsWith(probe)) {
                return true;
            }
        }
        return false;
    }

    /** @param status 500 for an exception */
    void end(Open request, int status) {
        int bucket = LatencyBuckets.of((nanoTime.getAsLong() - request.started) / 1e6);
        synchronized (this) {
            request.remove();
            latencies[bucket]++;
            if (status >= 500) {
                errors++;
                consecutiveErrors = Math.min(consecutiveErrors, Integer.MAX_VALUE - 1) + 1;
            } else {
                clientErrors += status >= 400 ? 1 : 0;
                consecutiveErrors = 0;
            }
        }
    }

    /** Counts a request whose caller has given up, unless it was counted as overdue. */
    synchronized void timeOut(Open request) {
        if (request.remove() && request.started - warmAt >= 0) {
            timeouts++;
        }
    }

    /** Returns the requests since the last call, with those that have become overdue. */
    @SuppressWarnings("ReferenceEquality")
    synchronized Counts drain() {
        long now = nanoTime.getAsLong();
        while (ring.next != ring && now - ring.next.started >= OVERDUE.toNanos()) {
            timeOut(ring.next);
        }
        int used = latencies.length;
        while (used > 0 && latencies[used - 1] == 0) {
            used--;
        }
        Counts counts = new Counts(errors, clientErrors, timeouts, consecutiveErrors,
                Arrays.stream(latencies, 0, used).boxed().toList());
        Arrays.fill(latencies, 0);
        errors = 0;
        clientErrors = 0;
        timeouts = 0;
        return counts;
    }
}
