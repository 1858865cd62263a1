package dev.roster.server.store.raft.health;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.consensus.AppliedIndex;
import dev.roster.server.store.raft.health.ComparisonMessages.Findings;
import dev.roster.server.store.raft.health.ComparisonMessages.Request;
import dev.roster.server.store.raft.health.ComparisonMessages.Response;
import dev.roster.server.store.raft.transport.PeerCalls;
import dev.roster.server.store.state.StateMachine;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the members' states, one slice of the keys at a time. The leader names a log entry, and each member hashes the
 * slice as it was after that entry. Reading the keys again, rather than keeping a running checksum, costs writes nothing
 * and also finds a value that has changed in memory. A member that does not respond has no say.
 *
 * <p>{@link #tick} is for one thread, the rest for any. The state of the rounds belongs to the background thread.
 */
public final class StateComparison {

    static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(StateComparison.class);

    /** So all keys are compared every two minutes. */
    private static final int SLICES = 60;
    private static final long MIN_SLICE_BYTES = 1024 * 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Longer than an election, so that an alert does not flap. */
    private static final Duration FINDINGS_LIFETIME = Duration.ofSeconds(30);

    private final Member member;
    private final PeerCalls peers;
    private final StateMachine replica;
    private final AppliedIndex applied;
    private final Executor background;
    private final LongSupplier nanoTime;
    private final Counter passes;
    private CompletableFuture<?> round = CompletableFuture.completedFuture(null);
    private long tickedAt;

    /** The last entry at the tick before, which the others have applied by now. */
    private long earlierIndex;
    private volatile Dated findings;

    /** Followers advance it too, so that a new leader goes on from there. */
    private Key from = KeyRange.ALL.from();
    private @Nullable Tally unconfirmed;
    private boolean disagreedInPass;

    /** This member's part in the cluster. Thread-safe. */
    public interface Member {

        String id();

        boolean leads();

        List<MemberStatus> members();

        /** Returns the cause if this member has diverged. */
        @Nullable
        String divergence();

        void diverge(String cause);
    }

    private record Dated(Findings findings, long at) {}

    public StateComparison(Member member, PeerCalls peers, StateMachine replica, AppliedIndex applied,
            Executor background,
            LongSupplier nanoTime, MeterRegistry meters) {
        this.member = member;
        this.peers = peers;
        this.replica = replica;
        this.applied = applied;
        this.background = background;
        this.nanoTime = nanoTime;
        this.tickedAt = nanoTime.getAsLong();
        this.findings = new Dated(Findings.NONE, tickedAt);
        this.passes = Counter.builder("roster.cluster.comparisons")
                .description("Completed comparisons of all keys between the members; leader only").register(meters);
        Gauge.builder("roster.cluster.diverged", this, comparison -> comparison.diverged().size())
                .description("Members whose data differs from the majority's, and that serve no client")
                .register(meters);
        Gauge.builder("roster.cluster.disagreement", this, comparison -> comparison.disagreement() == null ? 0 : 1)
                .description("1 while members have different data, and no majority agrees").register(meters);
    }

    /** Starts responding to the leader. */
    public void open() {
        peers.answer(ComparisonMessages.COMPARE, bytes -> {
            Request request = Request.decode(bytes);
            findings = new Dated(request.findings(), nanoTime.getAsLong());
            Response response = respond(request);
            if (response.digest() != null) {
                advancePast(response.digest());
            }
            return response.encode();
        }, background);
        peers.answer(ComparisonMessages.DIVERGED, cause -> {
            member.diverge(new String(cause, StandardCharsets.UTF_8));
            return new byte[0];
        }, background);
    }

    /** Returns the cause for each member that has diverged, by its id. */
    public Map<String, String> diverged() {
        Map<String, String> diverged = new HashMap<>(recent().diverged());
        diverged.compute(member.id(), (_, _) -> member.divergence());
        return diverged;
    }

    /** Returns a difference for which no majority agrees, or null. */
    public @Nullable String disagreement() {
        return recent().disagreement();
    }

    private Findings recent() {
        Dated last = findings;
        return nanoTime.getAsLong() - last.at() < FINDINGS_LIFETIME.toNanos() ? last.findings() : Findings.NONE;
    }

    /** Starts a round if one is due. */
    public void tick() {
        long now = nanoTime.getAsLong();
        if (now - tickedAt < INTERVAL.toNanos() || !round.isDone()) {
            return;
        }
        tickedAt = now;
        long index = earlierIndex;
        earlierIndex = applied.last();
        if (member.leads() && member.members().size() > 1) {
            round = CompletableFuture.completedFuture(index).thenComposeAsync(this::compare, background)
                    .exceptionally(error -> {
                        LOG.error("Comparing the members' data failed", error);
                        return null;
                    });
        } else if (member.leads()) {
            findings = new Dated(Findings.NONE, now);
        }
    }

    private Response respond(Request request) {
        String divergence = member.divergence();
        OptionalLong revision = applied.revisionAfter(request.index());
        if (divergence != null || revision.isEmpty()) {
            return new Response(divergence, null);
        }
        try {
            StateDigest digest = StateDigest.of(replica.viewAt(new Revision(revision.getAsLong())), request.from(),
                    request.bytes());
            // The contents may have been replaced meanwhile.
            return new Response(null, applied.revisionAfter(request.index()).isPresent() ? digest : null);
        } catch (StoreException _) {
            // The revision has left the history.
            return new Response(null, null);
        }
    }

    private CompletableFuture<Void> compare(long index) {
        List<MemberStatus> members = member.members();
        Request request = new Request(index, from, Math.max(MIN_SLICE_BYTES, replica.bytes() / SLICES), recent());
        Map<String, CompletableFuture<@Nullable Response>> asked = new TreeMap<>();
        members.stream().filter(other -> other.reachable() && !other.id().equals(member.id()))
                .forEach(other -> asked.put(other.id(),
                        peers.ask(other.id(), ComparisonMessages.COMPARE, request.encode(), TIMEOUT)
                                .<@Nullable Response>thenApply(Response::decode).exceptionally(_ -> null)));
        Response own = respond(request);
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new)).thenRunAsync(() -> {
            Map<String, Response> responses = new TreeMap<>(Map.of(member.id(), own));
            asked.forEach((other, response) -> responses.compute(other, (_, _) -> response.getNow(null)));
            conclude(new Tally(index, members, responses), own.digest());
        }, background);
    }

    /** A difference counts when the next round, at the same slice, shows it again. */
    private void conclude(Tally tally, @Nullable StateDigest own) {
        String disagreement = recent().disagreement();
        Tally before = unconfirmed;
        if (own != null && before == null && !tally.differing().isEmpty()) {
            unconfirmed = tally;
        } else if (own != null) {
            unconfirmed = null;
            List<String> confirmed = before == null
                    ? List.of()
                    : tally.differing().stream().filter(before.differing()::contains).toList();
            if (!confirmed.isEmpty() && !tally.hasMajority()) {
                disagreedInPass = true;
                if (disagreement == null) {
                    LOG.error("Members have different data, and no majority agrees, so none is stopped: {}",
                            tally.groups());
                }
                disagreement = tally.groups();
            } else {
                confirmed.forEach(other -> stop(other, tally.causeFor(other)));
            }
            advancePast(own);
            if (own.next() == null) {
                passes.increment(tally.hasMajority() ? 1 : 0);
                disagreement = disagreedInPass ? disagreement : null;
                disagreedInPass = false;
            }
        }
        findings = new Dated(new Findings(tally.diverged(recent().diverged()), disagreement), nanoTime.getAsLong());
    }

    private void advancePast(StateDigest slice) {
        unconfirmed = null;
        from = slice.next() == null ? KeyRange.ALL.from() : slice.next();
    }

    private void stop(String other, String cause) {
        if (other.equals(member.id())) {
            member.diverge(cause);
        } else {
            LOG.error("{} has diverged, and is told to stop serving: {}", other, cause);
            var _ = peers.ask(other, ComparisonMessages.DIVERGED, cause.getBytes(StandardCharsets.UTF_8), TIMEOUT);
        }
    }
}
