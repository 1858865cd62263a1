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

/** Streams of services and configuration: passed on from a server and kept, or else begun from what was kept. Thread-safe. */
final class Streams {
    static final String PATH = "/api/v1/watch";

    /** As the servers have it. */
    private static final int MAX_TARGETS = 1000;

    /** A stream from the cache lasts so long at least: its reader comes back at once, and the servers may be overloaded. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** For a server to begin a stream, when the cache may have it: less than the 5 s after which the Java client gives up. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    /** A snapshot from the cache is in memory as records, as text and as bytes. */
    private static final int SNAPSHOT_COPIES = 3;

    /** Most that one counts, so that the largest can be sent too. */
    private static final int MAX_SNAPSHOT_ROOM_BYTES = 48 << 20;

    /** Readers give a stream up after 30 s of silence. */
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(Streams.class);

    private final Servers servers;
    private final AnswerCache cache;
    private final Callers callers;
    private final Semaphore room;

    Streams(Servers servers, AnswerCache cache, Callers callers, Semaphore room) {
        this.servers = servers;
        this.cache = cache;
        this.callers = callers;
        this.room = room;
    }

    /** Reads what a stream is to follow; empty if it has keys, which are not kept, or is for the servers to refuse. */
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

    /** @param begun is told who answers, before the stream goes on for long */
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
            throws IOException {
        Runnable detach = callers.attach(holder, request, reply);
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
            }
        } finally {
            detach.run();
        }
    }

    /** A stream that breaks ends as any other does: its reader drops an unfinished event, and resumes. */
    private static int read(InputStream stream, byte[] piece) {
        try {
            return stream.read(piece);
        } catch (IOException e) {
            log.debug("A stream from a server has broken", e);
            return -1;
        }
    }

    /** A stream that resumes has only changes. What they change may be missing in the cache, or have been shown under other rights. */
    private void fetchSnapshot(UpstreamRequest request, WatchRequest wanted, StreamSubscriptions followed) {
        byte[] body = Wire.JSON
                .writeValueAsBytes(new WatchRequest(wanted.services(), wanted.configs(), null, wanted.client()));
        try (UpstreamResponse reply = servers.send(request.withBody(body));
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
            // The Java client refuses a stream whose first event is a snapshot older than the revision that it names.
            if (since != null || !exchange.header("Roster-Min-Revision").isEmpty()) {
                exchange.write(progress(Objects.requireNonNullElse(since, 0L)));
            }
            if (since == null) {
                exchange.write(event("snapshot", 0, remembered.snapshot()));
            }
        }
    }

    /** Ends when a server is back. The reader then asks again at once, while one that was refused would pause for seconds. */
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
