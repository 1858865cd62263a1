package dev.roster.server.agent.relay;

import dev.roster.api.watch.WatchProgress;
import dev.roster.api.watch.WatchRequest;
import dev.roster.server.agent.Wire;
import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.TokenIdentity;
import dev.roster.server.agent.relay.StreamSubscriptions.Remembered;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** Relays and caches watch streams of services and configuration, or serves them from the cache. Thread-safe. */
final class Streams {
    static final String PATH = "/api/v1/watch";

    /** The same as on the servers. */
    private static final int MAX_TARGETS = 1000;

    /** Minimum duration of a cached stream: its client reconnects at once, and the servers may be overloaded. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** Server timeout for opening a stream that may be cached: below the Java client's 5 s timeout. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    /** A snapshot from the cache is in memory as records, as text and as bytes. */
    private static final int SNAPSHOT_COPIES = 3;

    /** Cap on the budget reserved for one snapshot, so that even the largest can be sent. */
    private static final int MAX_SNAPSHOT_ROOM_BYTES = 48 << 20;

    /** Clients abandon a stream after 30 s of silence. */
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(Streams.class);

    private final Servers servers;
    private final AnswerCache cache;
    private final Callers callers;
    private final Semaphore room;
    private final StreamGroups groups;

    Streams(Servers servers, AnswerCache cache, Callers callers, Semaphore room, StreamGroups groups) {
        this.groups = groups;
        this.servers = servers;
        this.cache = cache;
        this.callers = callers;
        this.room = room;
    }

    /** Parses a watch request; empty if it has keys, which are not cached, or is invalid, which the servers report. */
    static Optional<WatchRequest> wanted(byte[] body) {
        try {
            return Optional.ofNullable(Wire.JSON.readValue(body, WatchRequest.class))
                    .filter(wanted -> size(wanted.keys()) == 0 && size(wanted.services()) <= MAX_TARGETS
                            && size(wanted.configs()) <= MAX_TARGETS);
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    private static int size(@Nullable List<?> targets) {
        return targets == null ? 0 : targets.size();
    }

    /** @param begun receives the source of the response as soon as the stream starts */
    void serve(Exchange exchange, UpstreamRequest request, TokenIdentity holder, WatchRequest wanted,
            Consumer<Outcome> begun)
            throws IOException, RelayError, InterruptedException {
        StreamSubscriptions followed = new StreamSubscriptions(cache, holder, wanted,
                exchange.parameter("secrets").orElse(""));
        try (UpstreamResponse reply = servers.send(request.within(cache.has(holder) ? PATIENCE : null))) {
            if (!reply.leavesItToTheCache() || followed.keptBytes() == 0) {
                begun.accept(Outcome.PASSED);
                if (reply.status() == 401) {
                    callers.forget(holder);
                }
                if (reply.status() == 200) {
                    pass(exchange, request, reply, holder, wanted, followed);
                } else {
                    exchange.pass(reply);
                }
                return;
            }
        } catch (RelayError away) {
            if (followed.keptBytes() == 0) {
                throw away;
            }
        }
        callers.remember(holder, request);
        beginStale(exchange, wanted.since(), followed);
        begun.accept(Outcome.STALE);
        awaitServer(exchange, Objects.requireNonNullElse(wanted.since(), 0L));
    }

    private void pass(Exchange exchange, UpstreamRequest request, UpstreamResponse reply, TokenIdentity holder,
            WatchRequest wanted,
            StreamSubscriptions followed)
            throws IOException, InterruptedException {
        StreamGroups.Member member = groups.join(followed.subscription(request.target()), request, wanted,
                exchange.header("Roster-Log-Levels-For"), reply);
        Runnable detach = callers.attach(holder, request, member.stream());
        try (EventReader events = new EventReader(room, followed::begin, followed::apply)) {
            exchange.begin(reply);
            exchange.write(ByteBuffer.allocate(0));
            if (wanted.since() != null) {
                fetchSnapshot(request, wanted, followed);
            }
            byte[] piece = new byte[Buffer.PIECE_BYTES];
            for (int count = read(reply.body(), piece); count >= 0; count = read(reply.body(), piece)) {
                events.read(piece, count);
                exchange.write(ByteBuffer.wrap(piece, 0, count));
                if (!followed.isEmpty() && events.isAfterRevision() && member.stream().reached(followed.position())) {
                    reply.close();
                    passMerged(exchange, member.stream(), events, followed.position());
                    return;
                }
            }
        } finally {
            detach.run();
            groups.leave(member);
        }
    }

    /** @param sent the last revision from the stream's own upstream */
    private static void passMerged(Exchange exchange, LocalStream stream, EventReader events, long sent)
            throws IOException, InterruptedException {
        for (SharedEvent next = stream.take(); next != null; next = stream.take()) {
            try (SharedEvent event = next) {
                if (event.isDueAfter(sent)) {
                    events.read(event.bytes(), event.bytes().length);
                    exchange.write(event.bytes());
                }
            }
        }
    }

    /** A broken stream ends like any other: its client drops the unfinished event and resumes. */
    private static int read(InputStream stream, byte[] piece) {
        try {
            return stream.read(piece);
        } catch (IOException e) {
            log.debug("A stream from a server has broken", e);
            return -1;
        }
    }

    /** A resumed stream has only changes, and their base may be missing from the cache or cached under other rights. */
    private void fetchSnapshot(UpstreamRequest request, WatchRequest wanted, StreamSubscriptions followed) {
        byte[] body = Wire.JSON
                .writeValueAsBytes(new WatchRequest(wanted.services(), wanted.configs(), null, wanted.client()));
        // The name selects gray versions. In the body it would make this stream replace the real one in drains.
        String subscriber = wanted.subscriber();
        UpstreamRequest named = subscriber == null ? request : request.withHeader("Roster-Snapshot-For", subscriber);
        try (UpstreamResponse reply = servers.send(named.withBody(body).unmovable());
                EventReader events = new EventReader(room, followed::keep, _ -> {})) {
            byte[] piece = new byte[Buffer.PIECE_BYTES];
            while (reply.status() == 200 && events.awaitsSnapshot()) {
                int count = reply.body().read(piece);
                if (count < 0) {
                    return;
                }
                events.read(piece, count);
            }
        } catch (RelayError | IOException e) {
            log.debug("The cache has no snapshot for a stream that resumes", e);
        }
    }

    private void beginStale(Exchange exchange, @Nullable Long since, StreamSubscriptions followed)
            throws IOException, RelayError {
        try (Buffer held = new Buffer(room, MAX_SNAPSHOT_ROOM_BYTES)) {
            held.reserve(SNAPSHOT_COPIES * followed.keptBytes());
            Remembered remembered = followed.remembered().orElseThrow(RelayError::lostAnswer);
            exchange.markStale(remembered.age());
            exchange.setHeader("Content-Type", "text/event-stream;charset=UTF-8");
            // The Java client rejects a stream that starts with a snapshot older than the revision it asked for.
            if (since != null || !exchange.header("Roster-Min-Revision").isEmpty()) {
                exchange.write(progress(Objects.requireNonNullElse(since, 0L)));
            }
            if (since == null) {
                exchange.write(event("snapshot", 0, remembered.snapshot()));
            }
        }
    }

    /**
     * Holds the stream until a server is back. The client then reconnects at once; after an error it would back off for
     * seconds.
     */
    private void awaitServer(Exchange exchange, long revision) throws IOException, InterruptedException {
        Thread.sleep(SHORTEST);
        while (!servers.awaitAny(PROGRESS_EVERY.minus(SHORTEST))) {
            exchange.write(progress(revision));
        }
    }

    private static ByteBuffer progress(long revision) {
        return event("progress", revision, new WatchProgress(revision));
    }

    private static ByteBuffer event(String type, long revision, Object data) {
        return StandardCharsets.UTF_8.encode(
                "id: " + revision + "\nevent: " + type + "\ndata: " + Wire.JSON.writeValueAsString(data) + "\n\n");
    }
}
