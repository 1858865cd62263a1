package dev.roster.server.api.watch;

import dev.roster.server.admission.CallerQuota;
import dev.roster.server.admission.ConcurrencyLimits;
import dev.roster.server.cluster.ClientGate;
import dev.roster.server.config.delivery.DeliveryObserver;
import dev.roster.server.platform.FairLimit;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/** All streams of this member: enforces their limits, schedules their progress events, and ends them on shutdown. */
@Component
final class WatchStreams implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(WatchStreams.class);

    /** Retry delay at the stream limit; other streams may have ended by then. */
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private static final double NANOS = 1e9;

    private final WatchLimits limits;
    private final EventEncoder encoder;
    private final InstantSource clock;
    private final ScheduledExecutorService ticker;
    private final Set<WatchStream> streams = ConcurrentHashMap.newKeySet();

    /** Streams that carry only log levels, the oldest first. Guarded by itself. */
    private final SequencedSet<WatchStream> levelsOnly = new LinkedHashSet<>();

    /** Streams whose clients can move, the one that was asked last at the end. Guarded by itself. */
    private final SequencedSet<WatchStream> movable = new LinkedHashSet<>();

    /** Until when each stream that was asked to move is expected to leave. Guarded by {@link #movable}. */
    private final Map<WatchStream, Instant> leaving = new HashMap<>();
    private final Counter dropped;
    private final Counter coalesced;
    private final Jitter jitter;
    private final CallerQuota callerStreams;
    private final FairLimit<String> places;
    private volatile @Nullable ScheduledFuture<?> ticks;
    private volatile @Nullable ScheduledFuture<?> ends;
    private volatile boolean stopping;
    private volatile BooleanSupplier current = () -> true;
    private volatile @Nullable DeliveryObserver observer;

    WatchStreams(WatchLimits limits, ConcurrencyLimits concurrency, EventEncoder encoder, InstantSource clock,
            ScheduledExecutorService ticker,
            RandomGenerator random, MeterRegistry meters) {
        this.limits = limits;
        this.encoder = encoder;
        this.clock = clock;
        this.ticker = ticker;
        this.jitter = new Jitter(limits.maxSpread(), random);
        this.callerStreams = concurrency.callerStreams();
        this.places = new FairLimit<>(limits.maxStreams());
        Gauge.builder("roster.watch.streams", streams, Set::size).description("Open watch streams").register(meters);
        this.dropped = Counter.builder("roster.watch.dropped")
                .description("Watch streams that were cut off because their reader did not keep up")
                .register(meters);
        this.coalesced = Counter.builder("roster.watch.coalesced")
                .description("Configuration changes not sent because a later one replaced them")
                .register(meters);
        Gauge.builder("roster.watch.spread", this, all -> all.jitter.window(all.streams.size()).toNanos() / NANOS)
                .description("Time over which a configuration change is spread to all streams").baseUnit("seconds")
                .register(meters);
    }

    /**
     * Creates a stream. The caller must end it if it is never connected.
     *
     * @param reader the reader, as identified by {@link CallerQuota#holder}
     * @param access what the reader may see of secrets
     * @param lifetime when it ends at the latest, from now
     * @throws ProblemException if the member or this reader has too many streams, or the server is stopping
     */
    WatchStream open(String reader, SecretsAccess access, Duration lifetime) {
        // First, so that a reader over its quota ends nobody's stream.
        callerStreams.take(reader);
        // Racing requests may exceed the limit by their number, which the server's threads bound.
        if (streams.size() >= limits.maxStreams() && !endOneWithOnlyLogLevels()
                && places.room(CallerQuota.user(reader)) == 0) {
            callerStreams.give(reader);
            throw refused("This member has " + limits.maxStreams()
                    + " watches, its limit. Add members, or raise its heap, its open files or roster.watch.max-streams");
        }
        WatchStream stream = new WatchStream(reader, access, limits, encoder, clock.instant().plus(lifetime), this);
        places.take(CallerQuota.user(reader), 1);
        streams.add(stream);
        // Looked at after the stream was added: then either this sees the stop, or the stop sees the stream.
        if (stopping) {
            stream.end();
            throw refused("This member is stopping");
        }
        if (!current.getAsBoolean()) {
            stream.end();
            throw refused("This member is cut off or catching up. Use another member");
        }
        return stream;
    }

    /**
     * Creates a stream that carries only log levels. Every registered application may ask for one, so it leaves room
     * for those that carry services and configuration: it gets half of the member's limit, and has a quota of its own.
     * It is ended if another stream needs its place.
     */
    WatchStream openForLogLevels(String reader, SecretsAccess access, Duration lifetime) {
        if (streams.size() >= limits.maxStreams() / 2) {
            throw refused("This member has " + streams.size() + " watches, too many for one with only log levels");
        }
        WatchStream stream = open(reader + " (log levels)", access, lifetime);
        synchronized (levelsOnly) {
            levelsOnly.add(stream);
        }
        return stream;
    }

    private boolean endOneWithOnlyLogLevels() {
        WatchStream stream;
        synchronized (levelsOnly) {
            stream = levelsOnly.isEmpty() ? null : levelsOnly.removeFirst();
        }
        if (stream != null) {
            stream.end();
        }
        return stream != null;
    }

    private static ProblemException refused(String why) {
        return new ProblemException(ProblemReport.of(ProblemKind.OVERLOADED, why).withRetryAfter(RETRY_AFTER)
                // Behind a load balancer, only a new connection reaches another member.
                .withHeader("Connection", "close"));
    }

    void remove(WatchStream stream) {
        if (streams.remove(stream)) {
            synchronized (levelsOnly) {
                levelsOnly.remove(stream);
            }
            synchronized (movable) {
                movable.remove(stream);
                leaving.remove(stream);
            }
            callerStreams.give(stream.reader());
            places.give(CallerQuota.user(stream.reader()), 1);
        }
    }

    int size() {
        return streams.size();
    }

    /** Records that the client of a stream understands {@code move} events. */
    void allowMove(WatchStream stream) {
        synchronized (movable) {
            if (streams.contains(stream)) {
                movable.add(stream);
            }
        }
    }

    int movable() {
        synchronized (movable) {
            return movable.size();
        }
    }

    /** Returns how many open streams were asked to move within {@link MovePlanner#MOVE_TIME}. */
    int leaving() {
        synchronized (movable) {
            leaving.values().removeIf(clock.instant()::isAfter);
            return leaving.size();
        }
    }

    /** Returns the movable streams in turn, to be asked to move. */
    Optional<WatchStream> nextMovable() {
        synchronized (movable) {
            Optional<WatchStream> next = movable.stream().findFirst();
            next.ifPresent(movable::addLast);
            next.ifPresent(stream -> leaving.put(stream, clock.instant().plus(MovePlanner.MOVE_TIME)));
            return next;
        }
    }

    /** Returns the streams whose clients understand {@code move} events. */
    List<WatchStream> allMovable() {
        synchronized (movable) {
            return List.copyOf(movable);
        }
    }

    /** Returns how long a stream should delay a configuration change. */
    Duration delay() {
        return jitter.delay(streams.size());
    }

    /** Lets a stream {@linkplain WatchStream#release send} what it holds after a while. */
    void releaseLater(WatchStream stream, Duration delay) {
        try {
            var _ = ticker.schedule(stream::release, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            log.debug("The stream is closed because the server is shutting down", e);
            stream.end();
        }
    }

    @Autowired
    void guardWith(ClientGate gate) {
        current = gate::isOpen;
        gate.onClose(() -> streams.forEach(WatchStream::end));
    }

    @Autowired
    void observe(Optional<DeliveryObserver> next) {
        observer = next.orElse(null);
    }

    /** Records that a stream has written the item changes of a revision to its connection. */
    void sent(long revision) {
        DeliveryObserver told = observer;
        if (told != null) {
            told.sent(revision);
        }
    }

    void coalesced() {
        coalesced.increment();
    }

    void dropped() {
        dropped.increment();
    }

    /** Requests a progress event on every idle stream. */
    void tick() {
        streams.forEach(WatchStream::tick);
    }

    /** Ends every stream whose time is over. */
    void endThoseThatAreOver() {
        Instant now = clock.instant();
        streams.forEach(stream -> stream.endIfOver(now));
    }

    @Override
    public void start() {
        stopping = false;
        long millis = limits.progressInterval().toMillis();
        ticks = ticker.scheduleAtFixedRate(this::tick, millis, millis, TimeUnit.MILLISECONDS);
        ends = ticker.scheduleAtFixedRate(this::endThoseThatAreOver, 1, 1, TimeUnit.SECONDS);
    }

    /** Ends all streams: the web server, which stops after this, would wait for them. */
    @Override
    public void stop() {
        stopping = true;
        cancel(ticks);
        cancel(ends);
        ticks = null;
        streams.forEach(WatchStream::end);
    }

    private static void cancel(@Nullable ScheduledFuture<?> running) {
        if (running != null) {
            running.cancel(false);
        }
    }

    @Override
    public boolean isRunning() {
        return ticks != null;
    }
}
