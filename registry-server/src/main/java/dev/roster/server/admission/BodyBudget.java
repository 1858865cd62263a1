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
 * Memory that the bodies of all requests together may take at this member, while they are read and worked on. Nobody waits for it:
 * who asks for more than there is is refused. One caller has at most half, unless one body alone takes more. Small bodies have a
 * part of their own, so that heartbeats and sign-ins are read while large ones take up all the rest. Thread-safe.
 */
public final class BodyBudget {

    /** Largest body that is small. */
    public static final int SMALL_BYTES = 16 * 1024;

    /** Part of the memory, by division, that is kept for small bodies. */
    private static final int SMALL_PART = 8;

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final Pool small;
    private final Pool large;
    private final Counter refused;

    /**
     * Makes it.
     *
     * @param bytes most memory that bodies may take
     * @param meters told how much is taken, and how often there was no more
     */
    public BodyBudget(long bytes, MeterRegistry meters) {
        this.small = new Pool(bytes / SMALL_PART);
        this.large = new Pool(bytes - bytes / SMALL_PART);
        this.refused = Counter.builder("roster.bodies.refused")
                .description("Bodies that were not read, since others took up the memory for them").register(meters);
        Gauge.builder("roster.bodies.memory", this, BodyBudget::taken).baseUnit("bytes")
                .description("Memory taken for bodies of requests").register(meters);
    }

    /** Returns the memory that one body can take at most. */
    public long most() {
        return large.size;
    }

    /** Returns how much is taken. */
    long taken() {
        return small.taken() + large.taken();
    }

    /**
     * Takes memory for a body that has been read already.
     *
     * @return gives it back
     * @throws ProblemException if there is no more
     */
    public Runnable take(String by, long bytes) {
        Portion portion = new Portion();
        if (bytes > 0) {
            portion.take(by, bytes, bytes <= SMALL_BYTES);
        }
        return portion::close;
    }

    /** Returns what one request takes of it, nothing at first. */
    public Portion portion() {
        return new Portion();
    }

    /** What one request has; given back as a whole. For one thread at a time. */
    public final class Portion implements AutoCloseable {
        private String holder = "";
        private long ofSmall;
        private long ofLarge;

        /**
         * Takes some more.
         *
         * @param by who sends the body
         * @param isSmall whether the body is a small one, as far as is known
         * @throws ProblemException if there is no more, with status 503
         */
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
                                "Bodies of other requests take up the memory that there is for them; nothing was done")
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
