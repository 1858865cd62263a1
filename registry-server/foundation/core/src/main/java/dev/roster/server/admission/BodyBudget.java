package dev.roster.server.admission;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the memory that all request bodies take at this member. A request over the budget is rejected, never queued.
 * One caller gets at most half, unless a single body needs more. Small bodies have a reserve, so that heartbeats and
 * logins pass while large bodies use up the rest. Thread-safe.
 */
public final class BodyBudget {

    public static final int SMALL_BYTES = 16 * 1024;

    /** One eighth of the memory is reserved for small bodies. */
    private static final int SMALL_PART = 8;

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final Pool small;
    private final Pool large;
    private final Counter refused;

    public BodyBudget(long bytes, MeterRegistry meters) {
        this.small = new Pool(bytes / SMALL_PART);
        this.large = new Pool(bytes - bytes / SMALL_PART);
        this.refused = Counter.builder("roster.bodies.refused")
                .description("Request bodies rejected for lack of memory").register(meters);
        Gauge.builder("roster.bodies.memory", this, BodyBudget::taken).baseUnit("bytes")
                .description("Memory held by request bodies").register(meters);
    }

    /** Returns the memory that one body can take at most. */
    public long most() {
        return large.size;
    }

    long taken() {
        return small.taken() + large.taken();
    }

    /** Takes memory for a body that is already read, or throws {@link ProblemException}. Returns what releases it. */
    public Runnable take(String by, long bytes) {
        Portion portion = new Portion();
        if (bytes > 0) {
            portion.take(by, bytes, bytes <= SMALL_BYTES);
        }
        return portion::close;
    }

    public Portion portion() {
        return new Portion();
    }

    /** The memory of one request, released as a whole. For one thread at a time. */
    public final class Portion implements AutoCloseable {
        private String holder = "";
        private long ofSmall;
        private long ofLarge;

        /** Takes more memory for the sender {@code by}, or throws a {@link ProblemException} with status 503. */
        public void take(String by, long bytes, boolean isSmall) {
            if (ofSmall + ofLarge == 0) {
                holder = by;
            }
            if (isSmall && small.take(holder, bytes)) {
                ofSmall += bytes;
            } else if (large.take(holder, bytes)) {
                ofLarge += bytes;
            } else {
                refused.increment();
                throw new ProblemException(ProblemReport
                        .of(ProblemKind.OVERLOADED,
                                "The memory for request bodies is exhausted; nothing was done")
                        .withRetryAfter(RETRY_AFTER));
            }
        }

        @Override
        public void close() {
            small.give(holder, ofSmall);
            large.give(holder, ofLarge);
            ofSmall = 0;
            ofLarge = 0;
        }
    }

    private static final class Pool {
        private final long size;
        private final Map<String, Long> byHolder = new HashMap<>();
        private long taken;

        Pool(long size) {
            this.size = size;
        }

        synchronized boolean take(String holder, long bytes) {
            long own = byHolder.getOrDefault(holder, 0L);
            if (taken + bytes > size || (own > 0 && own + bytes > size / 2)) {
                return false;
            }
            taken += bytes;
            byHolder.put(holder, own + bytes);
            return true;
        }

        synchronized void give(String holder, long bytes) {
            if (bytes > 0) {
                taken -= bytes;
                byHolder.computeIfPresent(holder, (_, own) -> own == bytes ? null : own - bytes);
            }
        }

        synchronized long taken() {
            return taken;
        }
    }
}
