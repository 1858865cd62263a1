package dev.roster.server.agent.relay;

import dev.roster.api.watch.WatchRequest;
import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.TokenIdentity;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Serves the API: chooses the credentials for the upstream request, and whether the cache is used. Thread-safe. */
public final class Relay {
    /**
     * Limit (Agent): Size of a request body.
     *
     * <p>The largest archive that the servers import.
     */
    private static final int MAX_BODY_BYTES = 32 << 20;

    /**
     * Limit (Agent): Bodies, responses and events in flight; beyond that, requests get 503 and responses are not
     * cached.
     *
     * <p>The memory budget for all bodies, responses and events in flight.
     */
    private static final int ROOM_BYTES = 64 << 20;

    /** Excludes dot segments, which would let a path escape the API on the server. */
    private static final Pattern API = Pattern.compile("(?i)(?!.*/(\\.|%2e){1,2}([/;]|$))/api/v1/.*");

    private final StreamGroups groups;
    private final Supplier<String> anonymous;
    private final Semaphore room;
    private final AnswerCache cache;
    private final Callers callers;
    private final Lookups lookups;
    private final Streams streams;
    private final CrashReports crashes;
    private final Map<Outcome, Counter> counters = new EnumMap<>(Outcome.class);

    /** Creates the relay; {@code anonymous} gives the Authorization header (or "") for local callers without one. */
    public Relay(Servers servers, AnswerCache cache, Callers callers, Supplier<String> anonymous,
            Executor executor, MeterRegistry meters) {
        this(servers, cache, callers, anonymous, new Semaphore(ROOM_BYTES), executor, meters);
    }

    Relay(Servers servers, AnswerCache cache, Callers callers, Supplier<String> anonymous, Semaphore room,
            Executor executor, MeterRegistry meters) {
        this.room = room;
        this.cache = cache;
        this.callers = callers;
        this.groups = new StreamGroups(servers, room, executor, meters);
        this.anonymous = anonymous;
        this.lookups = new Lookups(servers, cache, callers, room);
        this.streams = new Streams(servers, cache, callers, room, groups);
        this.crashes = new CrashReports(servers, executor);
        for (Outcome outcome : Outcome.values()) {
            counters.put(outcome,
                    Counter.builder("roster.agent.requests").tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
                            .description(
                                    "Requests served by a server (passed) or the cache (stale), queued, or refused")
                            .register(meters));
        }
    }

    /** Keeps the connected instances registered through a restart. Call it before the port closes; waits for the servers. */
    public void beforeStop() throws InterruptedException {
        crashes.holdAll();
    }

    void serve(Exchange exchange) throws IOException, InterruptedException {
        try (Buffer buffer = new Buffer(room, MAX_BODY_BYTES)) {
            if (!API.matcher(exchange.path()).matches()) {
                throw new RelayError(RelayError.Kind.NOT_FOUND,
                        "This is an agent. It serves /api/v1, /actuator/health and /actuator/prometheus; the console is at the servers");
            }
            String authorization = authorization(exchange, exchange.header("Authorization"));
            byte[] body = body(exchange, buffer);
            Runnable served = crashes.observe(exchange, authorization);
            try {
                serve(exchange, authorization, body);
            } finally {
                served.run();
            }
        } catch (RelayError refusal) {
            count(Outcome.REFUSED);
            exchange.refuse(refusal);
        }
    }

    private void serve(Exchange exchange, String authorization, byte[] body)
            throws IOException, RelayError, InterruptedException {
        String method = exchange.method();
        boolean watches = method.equals("POST") && exchange.path().equals(Streams.PATH);
        UpstreamRequest request = request(exchange, authorization, body, watches);
        Optional<TokenIdentity> holder = Callers.holderOf(request);
        Optional<WatchRequest> wanted = watches && !exchange.isLinearizable() ? Streams.wanted(body) : Optional.empty();
        if (holder.isPresent() && wanted.isPresent()) {
            streams.serve(exchange, request, holder.get(), wanted.get(), this::count);
        } else if (holder.isPresent() && Lookups.isOne(exchange)) {
            count(lookups.serve(exchange, request, holder.get()));
        } else {
            try (UpstreamResponse reply = groups.send(request, body)) {
                count(Outcome.PASSED);
                exchange.pass(reply);
            }
        }
    }

    /** Sends a request of another protocol to a server, and responds. */
    interface Forwarder {
        Outcome forward(UpstreamRequest request, byte[] body) throws IOException, RelayError, InterruptedException;
    }

    /** Applies the guards to a request of another protocol, whose caller has these credentials or "". */
    void forward(Exchange exchange, String credentials, Forwarder forwarder)
            throws IOException, RelayError, InterruptedException {
        forwardAs(exchange, authorization(exchange, credentials), forwarder);
    }

    /** Reads a request of another protocol that has passed the guards, within the memory budget. */
    void forwardAs(Exchange exchange, String authorization, Forwarder forwarder)
            throws IOException, RelayError, InterruptedException {
        try (Buffer buffer = new Buffer(room, MAX_BODY_BYTES)) {
            byte[] body = body(exchange, buffer);
            UpstreamRequest request = request(exchange, authorization, body, false);
            exchange.interruptIfAbandoned();
            count(forwarder.forward(request, body));
        }
    }

    ConsulLookups consulLookups(Servers consulPorts) {
        return new ConsulLookups(consulPorts, cache, callers, lookups);
    }

    private static UpstreamRequest request(Exchange exchange, String authorization, byte[] body, boolean reads)
            throws RelayError {
        String method = exchange.method();
        UpstreamRequest request = new UpstreamRequest(method, exchange.target(), exchange.headersToPassOn(),
                authorization, body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body),
                reads || method.equals("GET") || method.equals("HEAD"), null);
        requireValid(request);
        return request;
    }

    /** Without the JDK's message, which would quote the header. */
    private static void requireValid(UpstreamRequest request) throws RelayError {
        try {
            var _ = request.to(URI.create("http://localhost"));
        } catch (IllegalArgumentException e) {
            throw new RelayError(RelayError.Kind.MALFORMED, "The method or a header cannot be forwarded");
        }
    }

    /** A caller without credentials is trusted for being local, so it must be on loopback and not a web page. */
    String authorization(Exchange exchange, String own) throws RelayError {
        if (!own.isEmpty()) {
            return own;
        }
        if (!exchange.isFromThisHost()) {
            throw new RelayError(RelayError.Kind.UNAUTHENTICATED,
                    "The agent accepts requests without credentials only on loopback: send a token");
        }
        if (exchange.mayBeFromWebPage()) {
            throw new RelayError(RelayError.Kind.CROSS_SITE,
                    "The agent accepts requests without credentials only from programs that call it localhost or by its address: send a token");
        }
        return anonymous.get();
    }

    /** The whole body is read first, so that it can be sent to a second server. */
    private static byte[] body(Exchange exchange, Buffer buffer) throws IOException, RelayError {
        if (buffer.fill(exchange.body())) {
            return buffer.toArray();
        }
        throw buffer.isTooLarge()
                ? new RelayError(RelayError.Kind.TOO_LARGE,
                        "The agent forwards bodies of at most 32 MiB: send it to a server")
                : Buffer.noRoom();
    }

    void count(Outcome outcome) {
        Objects.requireNonNull(counters.get(outcome)).increment();
    }
}
