package dev.roster.server.agent.relay;

import dev.roster.api.watch.WatchMove;
import dev.roster.server.agent.FailureSource;
import dev.roster.server.agent.Wire;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * The servers and their reachability. One server is used as long as it works. Each is probed by its own thread, so no
 * request waits for a server known to be down, and a recovered one is used within a second. A server
 * with too many streams asks the agent to move on. Thread-safe.
 */
public final class Servers implements FailureSource, AutoCloseable {
    private static final Duration PAUSE_WHILE_UP = Duration.ofSeconds(2);
    private static final Duration PAUSE_WHILE_AWAY = Duration.ofMillis(500);

    /** Consecutive unanswered probes before a server counts as down; a single one may be a GC pause. */
    private static final int SILENT_AFTER = 2;

    /** Consecutive probes without a leader before a server counts as partitioned; fewer may be an election. */
    private static final int PARTITIONED_AFTER = 3;

    /** Attempts to find the member of a move. */
    private static final int MOVE_ATTEMPTS = 4;

    /** For all attempts together, if the request has no timeout. Otherwise they get half of that. */
    private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(2);

    /** A client that has not reopened its stream by then is gone. */
    private static final Duration MOVE_EXPIRY = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(Servers.class);

    private final ServerPort port;
    private final InstantSource clock;
    private final HttpClient http;
    private final ThreadFactory threads;
    private final Map<Upstream, Thread> probers = new ConcurrentHashMap<>();

    /** Where to open the next streams: one entry for each that a move has ended. */
    private final Queue<Move> moves = new ConcurrentLinkedQueue<>();

    // Guarded by this. Servers are tried in this order.
    private final List<Upstream> order = new ArrayList<>();
    private final Map<Upstream, String> away = new LinkedHashMap<>();
    private final Set<Upstream> leaderless = new HashSet<>();
    private Instant leaderSeenAt = Instant.MIN;
    private @Nullable Instant allAwaySince;
    private CountDownLatch back = new CountDownLatch(0);
    private boolean closed;

    /** A server that another one has named. It is forgotten when it fails, because replicas come and go. */
    private @Nullable Upstream learned;

    private record Move(String member, Instant expiry) {}

    /** Starts probing. A server counts as reachable until a probe fails. */
    public Servers(List<URI> addresses, HttpClient http, InstantSource clock, RandomGenerator random,
            ThreadFactory threads,
            MeterRegistry meters) {
        this(ServerPort.API, addresses, http, clock, random, threads);
        Gauge.builder("roster.agent.servers.reachable", () -> reachable().size())
                .description("Servers that the agent can reach")
                .register(meters);
        Gauge.builder("roster.agent.servers.away", this::awaySeconds).baseUnit("seconds")
                .description("Time for which no server has been reachable").register(meters);
    }

    /** Starts probing one port of each server, without metrics. */
    public Servers(ServerPort port, List<URI> addresses, HttpClient http, InstantSource clock, RandomGenerator random,
            ThreadFactory threads) {
        this.port = port;
        this.clock = clock;
        this.http = http;
        this.threads = threads;
        addresses.forEach(address -> order.add(new Upstream(address, http)));
        Collections.shuffle(order, random);
        List.copyOf(order).forEach(this::startProbing);
    }

    private void startProbing(Upstream server) {
        Thread prober = threads.newThread(() -> keepProbing(server));
        probers.put(server, prober);
        prober.start();
    }

    /**
     * Tries the servers in turn, as long as a retry is safe. Returns an {@linkplain UpstreamResponse#isUnavailable
     * unavailable} response if there is no better one.
     *
     * @throws RelayError if none has answered
     */
    UpstreamResponse send(UpstreamRequest request) throws RelayError {
        Move move = request.isMovable() ? nextMove() : null;
        if (move == null) {
            return sendInTurn(request);
        }
        Duration half = request.patience() == null ? null : request.patience().dividedBy(2);
        UpstreamResponse moved = openAt(move.member, request, half == null ? MOVE_TIMEOUT : half);
        return moved == null ? sendInTurn(request.within(half)) : moved;
    }

    private @Nullable Move nextMove() {
        Instant now = clock.instant();
        moves.removeIf(move -> move.expiry.isBefore(now));
        return moves.poll();
    }

    private UpstreamResponse sendInTurn(UpstreamRequest request) throws RelayError {
        UpstreamResponse unavailable = null;
        String failure = "";
        Queue<Upstream> candidates = new ArrayDeque<>(reachable());
        boolean listedAgain = false;
        while (!candidates.isEmpty()) {
            Upstream server = candidates.remove();
            try {
                UpstreamResponse reply = server.send(request);
                if (reply.status() == 200 && request.isMovable()) {
                    return movable(server, reply);
                }
                if (!reply.isUnavailable()) {
                    return reply;
                }
                askLast(server);
                if (!request.reads() && !reply.notDone()) {
                    return reply;
                }
                unavailable = reply;
            } catch (IOException e) {
                failure = server + ": " + Upstream.reason(e);
                askLast(server);
                if (Upstream.wasNotReached(e)) {
                    note(server, Upstream.reason(e));
                } else if (!request.reads()) {
                    throw new RelayError(RelayError.Kind.OUTCOME_UNKNOWN,
                            "The agent got no response from " + failure);
                } else if (e instanceof HttpTimeoutException) {
                    break;
                } else if (e instanceof Upstream.CutException && candidates.isEmpty() && !listedAgain) {
                    // A blocking query may have waited for minutes, during which other servers have recovered.
                    reachable().stream().filter(other -> !other.equals(server)).forEach(candidates::add);
                    listedAgain = true;
                }
            }
        }
        if (unavailable == null) {
            throw noServer(failure);
        }
        return unavailable;
    }

    RelayError noServer(String lastFailure) {
        return new RelayError(RelayError.Kind.NO_SERVER,
                troubles().stream().findFirst().orElse("No server has responded: " + lastFailure));
    }

    /** Waits until a server is reachable; returns whether one is. */
    boolean awaitAny(Duration patience) throws InterruptedException {
        CountDownLatch latch;
        synchronized (this) {
            latch = back;
        }
        return latch.await(patience.toNanos(), TimeUnit.NANOSECONDS);
    }

    synchronized List<Upstream> reachable() {
        return order.stream().filter(server -> !away.containsKey(server)).toList();
    }

    /** Returns whether the probes last found a server that has a leader. */
    synchronized boolean hasLeader() {
        return !leaderless.containsAll(reachable());
    }

    /** Returns whether a probe has found a server with a leader within that time. */
    synchronized boolean hadLeaderWithin(Duration time) {
        return leaderSeenAt.isAfter(clock.instant().minus(time));
    }

    private synchronized boolean isAway(Upstream server) {
        return away.containsKey(server);
    }

    synchronized void askLast(Upstream server) {
        if (order.remove(server)) {
            order.add(server);
        }
    }

    private UpstreamResponse movable(Upstream server, UpstreamResponse stream) {
        return stream.withBody(new MovableStream(stream.body(), event -> move(server, event)));
    }

    /** Looks for a member among the servers, which may be load balancers. Returns null if it is not found. */
    private @Nullable UpstreamResponse openAt(String member, UpstreamRequest request, Duration timeout) {
        List<Upstream> servers = reachable();
        Instant start = clock.instant();
        for (int i = 0; i < MOVE_ATTEMPTS && !servers.isEmpty(); i++) {
            Upstream server = servers.get(i % servers.size());
            Duration left = timeout.minus(Duration.between(start, clock.instant()).abs());
            if (!left.isPositive()) {
                break;
            }
            try {
                UpstreamResponse reply = server.send(request.withHeader(WatchMove.TARGET_HEADER, member).within(left));
                if (reply.status() == 200) {
                    askFirst(new Upstream(server.address(), http));
                    return movable(server, reply);
                }
                reply.close();
                if (reply.status() != 409) {
                    break;
                }
            } catch (IOException e) {
                log.debug("A stream cannot move to {}", member, e);
                askLast(server);
                break;
            }
        }
        return null;
    }

    /** Prefers the address that a {@code move} event names if it responds, and else the next server. */
    private void move(Upstream from, String event) {
        askLast(from);
        try {
            WatchMove move = Wire.JSON.readValue(event, WatchMove.class);
            if (move.member() != null) {
                moves.add(new Move(move.member(), clock.instant().plus(MOVE_EXPIRY)));
            }
            Optional<URI> address = move.target(from.address());
            if (address.isPresent()) {
                Upstream named = new Upstream(address.get(), http);
                try (UpstreamResponse reply = named.send(port.probe())) {
                    if (!reply.isUnavailable()) {
                        askFirst(named);
                    }
                }
            }
        } catch (IOException | JacksonException e) {
            log.debug("The server that {} has named cannot be used", from, e);
        }
    }

    private synchronized void askFirst(Upstream named) {
        if (closed) {
            return;
        }
        Upstream server = order.stream().filter(known -> known.address().equals(named.address())).findFirst()
                .orElse(named);
        if (!order.remove(server)) {
            order.remove(learned);
            learned = server;
            startProbing(server);
        }
        order.addFirst(server);
    }

    private synchronized boolean isInUse(Upstream server) {
        return order.contains(server) || server.hasCalls();
    }

    private void keepProbing(Upstream server) {
        int unanswered = 0;
        int withoutLeader = 0;
        try {
            while (!Thread.currentThread().isInterrupted() && isInUse(server)) {
                try (UpstreamResponse reply = server.send(port.probe())) {
                    ServerPort.State state = port.judge(reply);
                    unanswered = 0;
                    note(server, state == ServerPort.State.DOWN ? "it answers " + reply.status() : null);
                    withoutLeader = state == ServerPort.State.WITHOUT_LEADER ? withoutLeader + 1 : 0;
                    if (noteLeader(server, withoutLeader)) {
                        server.cutCalls();
                    }
                } catch (IOException e) {
                    if (Thread.currentThread().isInterrupted()) {
                        return;
                    }
                    unanswered++;
                    if (Upstream.wasNotReached(e) || unanswered >= SILENT_AFTER) {
                        note(server, Upstream.reason(e));
                    }
                    // Only on timeouts: a stopping server refuses connections but still finishes its calls.
                    if (unanswered >= SILENT_AFTER && e instanceof HttpTimeoutException) {
                        server.cutCalls();
                    }
                }
                Thread.sleep(unanswered == 0 && !isAway(server) ? PAUSE_WHILE_UP : PAUSE_WHILE_AWAY);
            }
        } catch (InterruptedException e) {
            log.debug("{} is no longer probed", server);
        } finally {
            probers.remove(server);
        }
    }

    /** Returns whether to leave a server, because it has long had no leader while another has one. */
    private synchronized boolean noteLeader(Upstream server, int probesWithout) {
        if (probesWithout == 0) {
            leaderless.remove(server);
            if (!isAway(server)) {
                leaderSeenAt = clock.instant();
            }
            return false;
        }
        leaderless.add(server);
        boolean leaves = probesWithout >= PARTITIONED_AFTER && hasLeader();
        if (leaves) {
            askLast(server);
        }
        return leaves;
    }

    /** @param why the reason that it is unreachable; null if it is reachable */
    private synchronized void note(Upstream server, @Nullable String why) {
        if (!order.contains(server)) {
            return;
        }
        if (why == null) {
            if (away.remove(server) != null) {
                log.info("The server {} is reachable again", server);
            }
            allAwaySince = null;
            back.countDown();
        } else if (server.equals(learned)) {
            log.info("The server {} is no longer used: {}", server, why);
            order.remove(server);
            learned = null;
        } else if (away.put(server, why) == null) {
            log.warn("The server {} is unreachable: {}", server, why);
            askLast(server);
        }
        if (allAwaySince == null && away.size() == order.size()) {
            log.warn("No {} is reachable{}", port.label(),
                    port == ServerPort.API ? ". Lookups, configuration and DNS are served from the cache" : "");
            allAwaySince = clock.instant();
            back = new CountDownLatch(1);
        }
    }

    private synchronized long awaySeconds() {
        return allAwaySince == null ? 0 : Duration.between(allAwaySince, clock.instant()).toSeconds();
    }

    @Override
    public synchronized List<String> troubles() {
        return allAwaySince == null
                ? List.of()
                : List.of("No " + port.label() + " has responded since " + allAwaySince.truncatedTo(ChronoUnit.SECONDS)
                        + ": "
                        + away.entrySet().stream()
                                .map(one -> one.getKey() + ": " + one.getValue()).collect(Collectors.joining("; ")));
    }

    @Override
    public synchronized void close() {
        closed = true;
        probers.forEach((server, prober) -> {
            prober.interrupt();
            server.cutCalls();
        });
    }
}
