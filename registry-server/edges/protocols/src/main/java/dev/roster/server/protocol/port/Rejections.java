package dev.roster.server.protocol.port;

import dev.roster.server.protocol.Limit;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts what limits reject, and logs it at most once a minute for each limit, since clients retry. Thread-safe. */
final class Rejections {
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final Logger log = LoggerFactory.getLogger(Rejections.class);

    private final Map<Limit, Series> series = new EnumMap<>(Limit.class);
    private final LongSupplier nanos;

    private record Series(Counter counter, AtomicLong quietUntil) {}

    Rejections(MeterRegistry meters) {
        this.nanos = meters.config().clock()::monotonicTime;
        for (Limit limit : Limit.values()) {
            Counter counter = Counter.builder("roster.protocol.rejected").tag("limit", limit.label())
                    .description("Rejections by a limit: request-size, response-size, calls, watches, connections,"
                            + " memory or storage")
                    .register(meters);
            series.put(limit, new Series(counter, new AtomicLong(nanos.getAsLong())));
        }
    }

    /** Counts a rejection, and returns whether it was logged too. */
    boolean note(Limit limit, String address, String detail) {
        Series one = Objects.requireNonNull(series.get(limit));
        one.counter.increment();
        long now = nanos.getAsLong();
        long until = one.quietUntil.get();
        if (now - until < 0 || !one.quietUntil.compareAndSet(until, now + QUIET_NANOS)) {
            return false;
        }
        log.warn("The limit '{}' has rejected a client at {} ({} so far; logged once a minute): {}", limit.label(),
                address,
                (long) one.counter.count(), detail);
        return true;
    }
}
