package dev.roster.server.protocol.zookeeper;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

/** Counts the messages of all sessions since the member started, for the four-letter words. Thread-safe. */
final class Traffic {

    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final LongAdder ended = new LongAdder();
    private final LongAdder totalMicros = new LongAdder();
    private final LongAccumulator minMicros = new LongAccumulator(Math::min, Long.MAX_VALUE);
    private final LongAccumulator maxMicros = new LongAccumulator(Math::max, 0);

    /** Latencies are whole milliseconds, since older monitors parse no fractions. */
    record Totals(long received, long sent, long outstanding, long minLatency, long avgLatency, long maxLatency) {}

    void received() {
        received.increment();
    }

    void sent() {
        sent.increment();
    }

    /** Records that a request got its response or lost its connection. */
    void ended(long nanos) {
        long micros = TimeUnit.NANOSECONDS.toMicros(nanos);
        totalMicros.add(micros);
        minMicros.accumulate(micros);
        maxMicros.accumulate(micros);
        ended.increment();
    }

    Totals totals() {
        long done = ended.sum();
        long all = received.sum();
        return new Totals(all, sent.sum(), all - done, done == 0 ? 0 : minMicros.get() / 1000,
                totalMicros.sum() / Math.max(1, done) / 1000, maxMicros.get() / 1000);
    }
}
