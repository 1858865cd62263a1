package dev.roster.server.agent.relay;

import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.AnswerCache.Kept;
import dev.roster.server.agent.cache.TokenIdentity;
import dev.roster.server.agent.cache.TokenIdentity.Slot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Serves lookups and configuration reads from a server, caching the response, or else from the cache. Thread-safe. */
final class Lookups {
    private static final Pattern PATHS = Pattern.compile("/api/v1/namespaces/[^/]+/"
            + "(services(/[^/]+(/instances(/[^/]+)?|/load-balancing)?)?|configs(/[^/]+)?|effective-config)");

    /** Server timeout when there is a cached response: below the Java client's 5 s timeout. */
    static final Duration PATIENCE = Duration.ofSeconds(3);

    /** The same as on the servers. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(25);

    private final Servers servers;
    private final AnswerCache cache;
    private final Callers callers;
    private final Semaphore room;

    /** A cached response: status, media type and entity tag on a line each, then the body. */
    record Answer(int status, String type, String tag, ByteBuffer body) {
        static byte[] write(UpstreamResponse reply, String tag, byte[] body) {
            byte[] head = (reply.status() + "\n" + reply.header("Content-Type") + "\n" + tag + "\n")
                    .getBytes(StandardCharsets.ISO_8859_1);
            return ByteBuffer.allocate(head.length + body.length).put(head).put(body).array();
        }

        static Answer read(Kept kept) {
            ByteBuffer bytes = kept.content().duplicate();
            return new Answer(Integer.parseInt(line(bytes)), line(bytes), line(bytes), bytes);
        }

        private static String line(ByteBuffer bytes) {
            StringBuilder line = new StringBuilder();
            for (byte next = bytes.get(); next != '\n'; next = bytes.get()) {
                line.append((char) Byte.toUnsignedInt(next));
            }
            return line.toString();
        }
    }

    interface ResponseHandler {
        void handle(UpstreamResponse reply) throws IOException, RelayError;
    }

    /** Sets a protocol's headers for a cached response, and returns what to send, or null. */
    interface CacheHeaders {
        @Nullable
        Answer set(Answer answer, Duration age) throws RelayError;
    }

    Lookups(Servers servers, AnswerCache cache, Callers callers, Semaphore room) {
        this.servers = servers;
        this.cache = cache;
        this.callers = callers;
        this.room = room;
    }

    static boolean isOne(Exchange exchange) {
        return exchange.method().equals("GET") && PATHS.matcher(exchange.path()).matches()
                && !exchange.isLinearizable();
    }

    Outcome serve(Exchange exchange, UpstreamRequest request, TokenIdentity holder)
            throws IOException, RelayError, InterruptedException {
        Slot slot = holder.slot(exchange.question());
        Duration wait = waitOf(exchange);
        try {
            if (tryServers(servers, request, slot, PATIENCE.plus(wait), reply -> pass(exchange, reply, slot))) {
                return Outcome.PASSED;
            }
        } finally {
            callers.remember(holder, request);
        }
        if (!fromCache(exchange, slot, (answer, _) -> isModified(exchange, answer) ? answer : null)) {
            awaitServer(wait);
            exchange.respond(304, "application/json", ByteBuffer.allocate(0));
        }
        return Outcome.STALE;
    }

    /**
     * Hands a server's response on; returns false if the cache is to respond instead.
     *
     * @param patience the timeout while there is a cached response, null for none
     */
    boolean tryServers(Servers ports, UpstreamRequest request, Slot slot, @Nullable Duration patience,
            ResponseHandler handler) throws IOException, RelayError {
        try (UpstreamResponse reply = ports.send(request.within(cache.has(slot) ? patience : null))) {
            if (!reply.leavesItToTheCache() || !cache.has(slot)) {
                handler.handle(reply);
                return true;
            }
        } catch (RelayError away) {
            if (!cache.has(slot)) {
                throw away;
            }
        }
        return false;
    }

    private void pass(Exchange exchange, UpstreamResponse reply, Slot slot) throws IOException, RelayError {
        switch (reply.status()) {
            case 200, 404 -> {
                // A proxy that has lost its servers may also return 404, or an HTML page.
                keepAndPass(exchange, reply, slot, reply.header("ETag"), reply.header("Content-Type")
                        .startsWith(reply.status() == 200 ? "application/json" : "application/problem+json"));
                return;
            }
            case 304 -> {
                if (cache.find(slot).filter(kept -> Answer.read(kept).tag.equals(reply.header("ETag"))).isPresent()) {
                    cache.confirm(slot);
                } else {
                    cache.remove(slot);
                }
            }
            case 401 -> callers.forget(slot.holder());
            case 403 -> cache.remove(slot);
            default -> {
                // Other statuses do not affect the cache.
            }
        }
        exchange.pass(reply);
    }

    /** Passes a response on, and caches it with its version tag if a server itself has sent it. */
    void keepAndPass(Exchange exchange, UpstreamResponse reply, Slot slot, String tag, boolean isOfServer)
            throws IOException, RelayError {
        try (Buffer buffer = new Buffer(room, cache.limits().maxAnswerBytes())) {
            boolean whole = read(reply, buffer);
            byte[] body = buffer.toArray();
            exchange.begin(reply);
            if (whole) {
                if (isOfServer) {
                    cache.put(slot, Answer.write(reply, tag, body), 0);
                }
                exchange.end(ByteBuffer.wrap(body));
            } else {
                cache.remove(slot);
                exchange.write(ByteBuffer.wrap(body));
                exchange.copy(reply.body());
            }
        }
    }

    private static boolean read(UpstreamResponse reply, Buffer buffer) throws RelayError {
        try {
            return buffer.fill(reply.body());
        } catch (IOException e) {
            throw new RelayError(RelayError.Kind.NO_SERVER,
                    "The server's response was interrupted: " + Upstream.reason(e));
        }
    }

    /** Responds from the cache, or only sets the headers and returns false. */
    boolean fromCache(Exchange exchange, Slot slot, CacheHeaders headers) throws IOException, RelayError {
        try (Buffer held = new Buffer(room, cache.limits().maxAnswerBytes())) {
            held.reserve(cache.sizeOf(slot));
            Kept kept = cache.find(slot).orElseThrow(RelayError::lostAnswer);
            Answer answer = headers.set(Answer.read(kept), kept.age());
            exchange.markStale(kept.age());
            if (answer != null) {
                exchange.respond(answer.status, answer.type.isEmpty() ? "text/plain" : answer.type, answer.body);
            }
            return answer != null;
        }
    }

    /** Sets the ETag, and compares it with the caller's. */
    private static boolean isModified(Exchange exchange, Answer answer) {
        if (answer.tag.isEmpty()) {
            return true;
        }
        exchange.setHeader("ETag", answer.tag);
        return !exchange.header("If-None-Match").contains(answer.tag);
    }

    /** Holds a long poll until a server is back, since the client would retry at once. */
    private void awaitServer(Duration wait) throws InterruptedException {
        Duration least = Collections.min(List.of(wait, Duration.ofSeconds(1)));
        Thread.sleep(least);
        servers.awaitAny(wait.minus(least));
    }

    /** Invalid values count as zero here; the servers reject them. */
    private static Duration waitOf(Exchange exchange) {
        try {
            return exchange.parameter("wait").map(Duration::parse)
                    .filter(wait -> wait.isPositive() && wait.compareTo(MAX_WAIT) <= 0)
                    .orElse(Duration.ZERO);
        } catch (DateTimeParseException e) {
            return Duration.ZERO;
        }
    }
}
