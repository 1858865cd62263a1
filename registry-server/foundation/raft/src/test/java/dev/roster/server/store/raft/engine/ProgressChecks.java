package dev.roster.server.store.raft.engine;

import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.engine.SimulatedCluster.Member;
import dev.roster.server.store.raft.proposal.Proposer;
import dev.roster.server.store.raft.simulation.SimulatedNetwork.Message;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer.Role;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.utils.serializer.Serializer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Checks that the healthy part of a {@link SimulatedCluster} makes progress while the rest has faults. A member is connected
 * while it and the leader run at full speed, and neither waits for a lost or delayed message of the other.
 *
 * <ul>
 * <li>A connected member gets what is committed within {@link #CATCH_UP}.
 * <li>While a majority is connected, a call at a connected member ends within {@link #CALL}.
 * <li>A connected member that was removed stops within {@link #STOP}.
 * <li>One lost piece does not make the leader start a snapshot over.
 * </ul>
 */
final class ProgressChecks {

    private static final Duration CATCH_UP = Duration.ofSeconds(3);
    private static final Duration CALL = Duration.ofMillis(1_500);
    private static final Duration STOP = Duration.ofSeconds(8);
    private static final Serializer SERIALIZER = Serializer.using(RaftNode.PROTOCOL);
    private static final long NEVER = Long.MAX_VALUE / 2;

    private final SimulatedCluster cluster;
    private final List<Call> calls = new ArrayList<>();
    private final Map<String, Goal> goals = new HashMap<>();
    private final Map<String, Long> lastUnlisted = new HashMap<>();
    private final Map<String, Long> lastListed = new HashMap<>();
    private final Map<String, Long> resendsUntil = new HashMap<>();
    private final Map<Transfer, Piece> lastPieces = new HashMap<>();
    private Object leadership;
    private long firstOwnIndex;

    /** Since when the leader has taken commands with its present list of members. */
    private long leadsSince;
    private long listIndex;

    private record Call(Member member, CompletableFuture<?> outcome, long began) {}

    private record Goal(long commitIndex, long since) {}

    private record Transfer(String to, long term, long snapshot, long list) {}

    private record Piece(int offset, boolean mayEndTransfer) {}

    private ProgressChecks(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    static ProgressChecks begin(SimulatedCluster cluster) {
        ProgressChecks checks = new ProgressChecks(cluster);
        cluster.network.observe((message, payload) -> checks.observe(message));
        cluster.checkRegularly(() -> cluster.currentLeader().ifPresent(checks::check));
        return checks;
    }

    /** Notes a read or write that has just begun. */
    void expect(Member member, CompletableFuture<?> outcome) {
        calls.add(new Call(member, outcome, cluster.loop.nanoTime()));
    }

    private void observe(Message message) {
        if (message.is("transfer") && message.isResponse()) {
            // Commands have waited for the successor.
            leadsSince = Math.max(leadsSince, cluster.loop.nanoTime());
        }
        if (message.is("offer") && message.isResponse()) {
            // As for an install request below.
            resendsUntil.put(message.from(), cluster.loop.nanoTime() + Proposer.MAX_ATTEMPT_TIMEOUT.toNanos());
        }
        Member leader = cluster.member(message.isResponse() ? message.to() : message.from());
        if (message.is("install") && leader != null) {
            InstallRequest request = SERIALIZER.decode(message.request());
            Transfer transfer = new Transfer(message.isResponse() ? message.from() : message.to(), request.term(),
                    request.snapshotIndex(), leader.raft().getCluster().getConfiguration().index());
            // A member does not see the outcome of a batch that the snapshot holds, and sends that again.
            resendsUntil.put(transfer.to(), cluster.loop.nanoTime() + Proposer.MAX_ATTEMPT_TIMEOUT.toNanos());
            Piece last = lastPieces.getOrDefault(transfer, new Piece(0, true));
            if (!message.isResponse() && request.chunkOffset() == 0 && last.offset() > 0 && !last.mayEndTransfer()) {
                cluster.fail(
                        message.from() + " starts a snapshot over because piece " + last.offset() + " was lost once");
            }
            lastPieces.put(transfer,
                    new Piece(request.chunkOffset(), message.isResponse() || request.chunkOffset() == last.offset()));
        }
    }

    private void check(String leader) {
        DurableRaftContext raft = cluster.member(leader).raft();
        long now = cluster.loop.nanoTime();
        if (leadership != raft.getRaftRole()) {
            leadership = raft.getRaftRole();
            firstOwnIndex = raft.memberLog().lastIndex();
            leadsSince = now;
            goals.clear();
        }
        if (raft.getRole() != Role.LEADER || raft.getCommitIndex() < firstOwnIndex
                || listIndex != raft.getCluster().getConfiguration().index()) {
            listIndex = raft.getCluster().getConfiguration().index();
            leadsSince = now;
        }
        Map<String, Long> connected = new HashMap<>();
        for (String name : cluster.running()) {
            DurableRaftContext member = cluster.member(name).raft();
            boolean takesPart = member.getRole() != Role.INACTIVE;
            boolean listed = raft.getCluster().getMember(MemberId.from(name)) != null;
            long since = connectedSince(name, leader);
            if (!takesPart || !listed) {
                lastUnlisted.put(name, now);
            }
            connected.put(name, Math.max(since, lastUnlisted.getOrDefault(name, 0L)));
            checkCatchUp(name, connected.get(name), raft.getCommitIndex());
            if (!takesPart || listed || SimulatedCluster.REPLICAS.contains(name) || raft.committedListIndex() == 0
                    || member.getCluster().getMember(raft.localMemberId()) == null) {
                lastListed.put(name, now);
            } else if (now - Math.max(since, lastListed.getOrDefault(name, 0L)) > STOP.toNanos()) {
                cluster.fail(name + " is no member, and does not stop");
            }
        }
        checkCalls(raft, connected);
    }

    private void checkCatchUp(String name, long connectedSince, long committed) {
        long now = cluster.loop.nanoTime();
        Goal goal = goals.get(name);
        if (goal == null || cluster.member(name).raft().getCommitIndex() >= goal.commitIndex()) {
            goals.put(name, new Goal(committed, now));
        } else if (now - Math.max(goal.since(), connectedSince) > CATCH_UP.toNanos()) {
            cluster.fail(name + " is connected to the leader and lacks entry " + goal.commitIndex());
        }
    }

    private void checkCalls(DurableRaftContext raft, Map<String, Long> connected) {
        long majority = cluster.running().stream()
                .filter(name -> raft.configuration().isVoter(MemberId.from(name)))
                .mapToLong(name -> cluster.member(name).raft().abstention().isOn() ? NEVER : connected.get(name))
                .sorted().skip(raft.getCluster().getQuorum() - 1).findFirst().orElse(NEVER);
        calls.removeIf(call -> call.outcome().isDone() || !call.member().process().isAlive());
        for (Call call : calls) {
            String name = call.member().process().toString();
            long since = Math.max(Math.max(call.began(), majority), connected.getOrDefault(name, NEVER));
            if (cluster.loop.nanoTime() - Math.max(since, resendsUntil.getOrDefault(name, 0L)) > CALL.toNanos()) {
                cluster.fail("a call at " + name + " hangs although a majority is connected to the leader");
            }
        }
    }

    private long connectedSince(String name, String leader) {
        long running = Math.max(cluster.member(name).process().unhinderedSince(),
                cluster.member(leader).process().unhinderedSince());
        return Math.max(Math.max(running, leadsSince), cluster.network.disturbedUntil(name, leader));
    }
}
