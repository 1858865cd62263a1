package dev.roster.server.store.raft.engine;

import dev.roster.server.store.Blocked;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.consensus.AppliedIndex;
import dev.roster.server.store.raft.health.ApplyWatch;
import dev.roster.server.store.raft.health.LeaderCallers;
import dev.roster.server.store.raft.health.RaftThreadWatch;
import dev.roster.server.store.raft.health.StallWatch;
import dev.roster.server.store.raft.health.StateComparison;
import dev.roster.server.store.raft.membership.MemberReachability;
import dev.roster.server.store.raft.membership.StallRelay;
import dev.roster.server.store.raft.membership.VersionAgreement;
import dev.roster.server.store.raft.transport.LeaderCall;
import dev.roster.server.store.raft.transport.PeerCalls;
import dev.roster.server.store.state.StateMachine;
import io.atomix.cluster.MemberId;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a member's watchdogs, and combines their findings into the status of each member. None of them waits for the disk or
 * for the Raft thread, so they work while those hang. {@link #look} is for one thread, the rest for any.
 */
final class MemberHealth implements StateComparison.Member, AutoCloseable {

    private static final Duration CALLERS_INTERVAL = Duration.ofSeconds(1);

    private final String self;
    private final RaftNode node;
    private final VersionAgreement versions;
    private final BooleanSupplier leads;
    private final RaftThreadWatch raftThread;
    private final ApplyWatch applies;
    private final LeaderCallers callers;
    private final StallRelay stallRelay;
    private final StallWatch stalls;
    private final MemberReachability rollCall;
    private final StateComparison comparison;
    private final ExecutorService comparing = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("roster-store-compare").factory());
    private long callersLookedAt = System.nanoTime();

    /** @param interval the time between two calls of {@link #look} */
    MemberHealth(RaftNode node, LeaderCall.Peers peers, PeerCalls calls, VersionAgreement versions,
            StateMachine replica, AppliedIndex applied, Duration interval, MeterRegistry meters) {
        this.self = peers.self().id();
        this.node = node;
        this.versions = versions;
        this.leads = peers.leads();
        this.raftThread = new RaftThreadWatch(node.raftThread(), interval, System::nanoTime);
        this.applies = new ApplyWatch(node::commitIndex, node::lastApplied, System::nanoTime, Thread::getAllStackTraces,
                meters);
        this.callers = new LeaderCallers(self, this::members, node::stepDown);
        this.stallRelay = new StallRelay(peers, callers::calledBy);
        this.stalls = new StallWatch(self, node::replication, stallRelay::ask, raftThread::blockedFor,
                System::nanoTime);
        this.comparison = new StateComparison(this, calls, replica, applied, comparing, System::nanoTime, meters);
        this.rollCall = new MemberReachability(self, node::rollCall, this::leader, () -> stalled(comparison.diverged()),
                System::nanoTime,
                meters);
        replica.addListener((_, result) -> {
            if (result instanceof CommandResult.Restored) {
                applied.forgetRevisions();
            }
        });
    }

    /** Starts responding to the other members. */
    void open() {
        stallRelay.open(stalls::report);
        comparison.open();
        node.guardHistory(stallRelay::askIfItLeads);
    }

    void look() {
        raftThread.look();
        applies.look();
        stalls.look();
        rollCall.look();
        comparison.tick();
        if (System.nanoTime() - callersLookedAt >= CALLERS_INTERVAL.toNanos()) {
            callersLookedAt = System.nanoTime();
            callers.look(leads() && !Blocked.MAY_BE_REPLACED.isReachedBy(blockedFor()));
            node.noteDiverged(comparison.diverged().keySet());
        }
    }

    private @Nullable String leader() {
        return Optional.ofNullable(node.leader()).map(MemberId::id).orElse(null);
    }

    /** A member that has diverged counts as stalled too. */
    private Set<String> stalled(Map<String, String> diverged) {
        Set<String> stalled = new HashSet<>(stalls.stalled());
        stalled.addAll(diverged.keySet());
        return stalled;
    }

    @Override
    public List<MemberStatus> members() {
        Map<String, String> diverged = comparison.diverged();
        return node.memberList().statuses(stalled(diverged), diverged, versions);
    }

    /** Returns the other members that may have clients. */
    Set<String> peers() {
        Set<String> peers = node.memberList().peers(stalls.report());
        peers.removeAll(comparison.diverged().keySet());
        return peers;
    }

    boolean isApplyStuck() {
        return applies.isStuck();
    }

    Duration blockedFor() {
        return raftThread.blockedFor();
    }

    /** See {@link LeaderCallers#isCutOff}. */
    boolean isCutOffLeader() {
        return callers.isCutOff();
    }

    @Nullable
    String disagreement() {
        return comparison.disagreement();
    }

    @Override
    public String id() {
        return self;
    }

    @Override
    public boolean leads() {
        return leads.getAsBoolean();
    }

    @Override
    public @Nullable String divergence() {
        return node.divergence();
    }

    @Override
    public void diverge(String cause) {
        node.diverge(cause);
    }

    @Override
    public void close() {
        comparing.shutdownNow();
    }
}
