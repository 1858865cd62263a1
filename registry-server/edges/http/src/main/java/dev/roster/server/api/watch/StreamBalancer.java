package dev.roster.server.api.watch;

import dev.roster.api.watch.WatchMove;
import dev.roster.server.cluster.ClientGate;
import dev.roster.server.cluster.Peers;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Spreads streams over the members by sending {@code move} events. It ends no stream, so a client that finds no other
 * member stays connected. The members decide because a client behind a load balancer does not know them.
 */
@Component
public final class StreamBalancer {

    /** The time between two calls of {@link #rebalance}. */
    public static final Duration ROUND = Duration.ofSeconds(2);

    private static final String SUBJECT = "watch/load";

    /** Rounds that are skipped after one without moves. */
    private static final int IDLE_ROUNDS = 4;

    private final WatchStreams streams;
    private final WatchLimits limits;
    private final Peers peers;
    private final JsonMapper json;
    private final ScheduledExecutorService ticker;
    private final RandomGenerator random;
    private final MovePlanner planner;
    private final Counter moves;
    private int skipped;

    StreamBalancer(WatchStreams streams, WatchLimits limits, Peers peers, JsonMapper json,
            ScheduledExecutorService ticker,
            InstantSource clock, RandomGenerator random, MeterRegistry meters) {
        this.streams = streams;
        this.limits = limits;
        this.peers = peers;
        this.json = json;
        this.ticker = ticker;
        this.random = random;
        this.planner = new MovePlanner(clock, random);
        this.moves = Counter.builder("roster.watch.moves")
                .description("Requests to clients to move their stream to another member").register(meters);
    }

    /**
     * Starts reporting this member's load, after which the others send clients to it.
     *
     * @param url where clients reach it directly; empty for none
     * @param ready whether it can serve clients now
     */
    public void advertise(String url, BooleanSupplier ready) {
        peers.answer(SUBJECT, _ -> ready.getAsBoolean() && streams.isRunning() ? own(url).encode() : new byte[0]);
    }

    /** Runs one round. Blocks for up to two seconds; call it from one thread at a time. */
    public void rebalance() {
        if (skipped > 0) {
            skipped--;
        } else if (streams.size() > MovePlanner.TOLERATED_STREAMS && streams.movable() > 0) {
            List<MemberLoad> others = askOthers();
            List<MemberLoad> targets = planner.plan(own(""), streams.movable(), streams.leaving(), others);
            skipped = targets.isEmpty() ? IDLE_ROUNDS : 0;
            for (int i = 0; i < targets.size(); i++) {
                MemberLoad target = targets.get(i);
                var _ = ticker.schedule(() -> move(target), ROUND.toMillis() * i / targets.size(),
                        TimeUnit.MILLISECONDS);
            }
        }
    }

    /** An isolated member asks all its clients to try another. It cannot know which of the others work. */
    @Autowired
    void leaveWhenIsolated(ClientGate gate) {
        gate.onIsolated(() -> {
            List<String> others = List.copyOf(peers.others());
            List<WatchStream> movable = others.isEmpty() ? List.of() : streams.allMovable();
            for (WatchStream stream : movable) {
                ask(stream, new WatchMove(others.get(random.nextInt(others.size())), null));
            }
        });
    }

    /** Rejects a stream that is moving to another member than this one. */
    void requireTarget(@Nullable String member) {
        if (member != null && !member.equals(peers.self())) {
            throw new ProblemException(
                    ProblemReport.of(ProblemKind.CONFLICT, "This is " + peers.self() + ", not the member in "
                            + WatchMove.TARGET_HEADER + ". Try another connection").withHeader("Connection", "close"));
        }
    }

    private MemberLoad own(String url) {
        return new MemberLoad(peers.self(), streams.size(), limits.maxStreams(), url);
    }

    /** Omits members that are unreachable or not ready, or that take no part. */
    private List<MemberLoad> askOthers() {
        List<CompletableFuture<Optional<MemberLoad>>> responses = peers.others().stream()
                .map(member -> peers.ask(member, SUBJECT, new byte[0])
                        .thenApply(response -> Optional.of(response).filter(bytes -> bytes.length > 0)
                                .map(bytes -> MemberLoad.decode(member, bytes)))
                        .exceptionally(_ -> Optional.empty()))
                .toList();
        return responses.stream().flatMap(response -> response.join().stream()).toList();
    }

    private void move(MemberLoad target) {
        streams.nextMovable().ifPresent(
                stream -> ask(stream, new WatchMove(target.member(), target.url().isEmpty() ? null : target.url())));
    }

    private void ask(WatchStream stream, WatchMove move) {
        moves.increment();
        stream.add(("event: move\ndata: " + json.writeValueAsString(move) + "\n\n").getBytes(StandardCharsets.UTF_8));
    }
}
