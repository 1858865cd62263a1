package dev.roster.server.store.raft.engine;

import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.codec.BatchMachine.Batch;
import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.HoldBackRules;
import dev.roster.server.store.raft.LogMetrics;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.compaction.SnapshotTaker.CapturedImage;
import dev.roster.server.store.raft.consensus.AppliedIndex;
import dev.roster.server.store.raft.consensus.ReadIndex;
import dev.roster.server.store.raft.disk.DiskRelief;
import dev.roster.server.store.raft.disk.DiskWatch;
import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.raft.disk.VersionGuard;
import dev.roster.server.store.raft.health.DiskHandover;
import dev.roster.server.store.raft.lease.ExpiryRelay;
import dev.roster.server.store.raft.lease.KeepAliveBatcher;
import dev.roster.server.store.raft.lease.KeepAliveRelay;
import dev.roster.server.store.raft.lease.LeaseExpirer;
import dev.roster.server.store.raft.lease.LeaseGracePeriod;
import dev.roster.server.store.raft.membership.MembershipRelay;
import dev.roster.server.store.raft.membership.VersionAgreement;
import dev.roster.server.store.raft.proposal.Proposer;
import dev.roster.server.store.raft.proposal.ReadBarrier;
import dev.roster.server.store.raft.proposal.StateQuota;
import dev.roster.server.store.raft.snapshot.StateFiles;
import dev.roster.server.store.raft.snapshot.StorePrimitiveType;
import dev.roster.server.store.raft.snapshot.StoreService;
import dev.roster.server.store.raft.transport.LeaderCall;
import dev.roster.server.store.raft.transport.MemberTransport.MemberNetwork;
import dev.roster.server.store.raft.transport.PeerCalls;
import dev.roster.server.store.state.StateMachine;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the parts of one member, runs their timers, and closes them. {@link AtomixReplicator} is their facade. */
final class MemberEngine implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AtomixReplicator.class);

    /** How often command and lease deadlines are checked. */
    private static final Duration TICK = Duration.ofMillis(100);

    final RaftConfig config;
    final StateMachine replica;
    final RaftNode node;
    final Proposer proposer;
    private final ReadIndex readIndex;
    private final ReadBarrier reads;
    final LeaseGracePeriod silence;
    final LeaseExpirer warden;
    final KeepAliveRelay keepAlives;
    final KeepAliveBatcher forwardedKeepAlives;
    final ExpiryRelay expiry;
    final MembershipRelay members;
    final PeerCalls peerCalls;
    final VersionAgreement versions;
    final RollbackRefusal rollbacks;
    final DiskWatch disk;
    final StateQuota quota;
    final MemberHealth health;
    private final DiskHandover diskHandover;
    private final DiskRelief diskRelief;
    private volatile boolean closing;
    private volatile boolean proposing;
    private CompletableFuture<?> entryAfterSnapshot = CompletableFuture.completedFuture(null);
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("roster-store-ticker").factory());
    private final ScheduledExecutorService pulse = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("roster-store-pulse").factory());
    private final ExecutorService completions = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("roster-store-completion-", 0).factory());

    MemberEngine(RaftConfig config, MemberDirectory directory, BatchMachine machine,
            HoldBackRules holdBack, long maxStateBytes, DiskWatch disk, MemberNetwork network, MeterRegistry meters,
            FatalHandler fatal) {
        LogMetrics metrics = new LogMetrics(meters);
        this.config = config;
        this.replica = machine.stateMachine();
        this.quota = new StateQuota(replica::bytes, maxStateBytes, meters);
        FatalHandler unlessClosing = (message, cause) -> {
            if (closing) {
                LOG.debug("while closing: {}", message, cause);
            } else {
                fatal.fatal(message, cause);
            }
        };
        AppliedIndex applied = new AppliedIndex(() -> replica.view().revision().value());
        CapturedImage images = new CapturedImage();
        StateFiles files = new StateFiles(directory.raft(), disk::usableBytes, unlessClosing);
        StorePrimitiveType types = new StorePrimitiveType(
                () -> new StoreService(machine, applied::isNext, applied::restored, this::applied, images, files,
                        unlessClosing));
        this.node = RaftNode.open(config, directory, types, applied, images, files, network, metrics, unlessClosing);
        this.proposer = new Proposer(new SecureRandom().nextLong(),
                node.openLink(types),
                config.isStandalone(),
                config.commandTimeout(), System::nanoTime, completions, metrics);
        this.readIndex = node.newReadIndex();
        this.reads = new ReadBarrier(readIndex::find, proposer::barrier, completions);
        this.disk = disk;
        this.silence = new LeaseGracePeriod(this::confirmMajority, System::nanoTime);
        this.warden = new LeaseExpirer(replica, proposer::propose, silence, System::nanoTime, holdBack, meters);
        LeaderCall.Peers peers = new LeaderCall.Peers(node.messages(),
                MemberId.from(config.member()), node::leader, warden::isLeading);
        this.keepAlives = new KeepAliveRelay(peers, warden, () -> showsEverything() ? readBarrier() : reads.next());
        this.forwardedKeepAlives = new KeepAliveBatcher(keepAlives::keepAlive);
        this.expiry = new ExpiryRelay(peers, warden, silence);
        this.members = new MembershipRelay(peers, node.membership(), node.raftThread(), node::takeOver,
                disk::hasRoom, node.syncs());
        this.diskHandover = new DiskHandover(disk, node.syncs(), members, config.electionTimeout(), metrics,
                System::nanoTime);
        this.diskRelief = new DiskRelief(() -> DiskRelief.sizeOf(directory.raft()), files::hasRoomFor,
                () -> proposer.propose(new Compact(replica.view().revision())),
                node::requestSnapshot);
        this.peerCalls = new PeerCalls(node.messages(), node.transport()::connectionsTo);
        this.versions = new VersionAgreement(peerCalls, config.version(), node.memberList()::others,
                node.memberList()::roleOf, replica,
                this::readBarrier, proposer::propose, System::nanoTime, meters);
        this.rollbacks = new RollbackRefusal(node.transport().getMessagingService(), replica::dataVersion);
        this.health = new MemberHealth(node, peers, peerCalls, versions, replica, applied, TICK, meters);
        replica.addListener(new VersionGuard(replica, config.version().knows(), directory, unlessClosing));
    }

    void begin(FatalHandler fatal) {
        node.onRoleChange(this::onRole);
        node.onLeaderChange(proposer::leaderChanged);
        readIndex.open();
        keepAlives.open();
        expiry.open();
        members.open();
        versions.open();
        health.open();
        var _ = node.join(rollbacks).whenComplete((joined, error) -> {
            if (error != null && !closing) {
                fatal.fatal("This member could not take part in the cluster: " + error.getMessage(), error);
            }
        });
        proposer.connect();
        var _ = pulse.scheduleAtFixedRate(this::beat, 0, TICK.toMillis(), TimeUnit.MILLISECONDS);
        var _ = ticker.scheduleAtFixedRate(this::tick, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void applied(long index, Batch batch, byte[] outcomes) {
        proposer.applied(batch, outcomes);
        reads.applied(index);
    }

    private void onRole(RaftServer.Role role) {
        if (role == RaftServer.Role.LEADER) {
            warden.lead(node.term());
        } else {
            warden.follow();
        }
    }

    /** Never touches the disk, unlike {@link #tick}: timeouts and watchdogs must work while that hangs. */
    private void beat() {
        try {
            silence.beat();
            proposer.tick();
            reads.tick();
            forwardedKeepAlives.tick();
            health.look();
        } catch (RuntimeException e) {
            LOG.error("Checking deadlines failed", e);
        }
    }

    private void tick() {
        try {
            disk.look();
            if (node.hasCaughtUp()) {
                // Until then the local state is stale.
                versions.tick();
                if (!disk.hasRoom()) {
                    diskRelief.look(replica.bytes(), System.nanoTime());
                }
            }
            if (warden.isLeading()) {
                diskHandover.look();
            }
            MemberId leader = node.leader();
            if (leader != null && !leader.id().equals(config.member())) {
                silence.followsAnother();
            }
            warden.tick();
            node.askForVote(members::change);
            if (node.needsOwnEntry() && !proposing) {
                regainVote();
            }
            if (entryAfterSnapshot.isDone() && node.needsEntryAfterSnapshot()) {
                entryAfterSnapshot = proposer.barrier();
            }
        } catch (RuntimeException e) {
            // An exception would silently cancel the schedule, and no deadline would be enforced.
            LOG.error("tick failed", e);
        }
    }

    /** A member that lost its data may vote again once it has applied an entry that it proposed after the loss. */
    private void regainVote() {
        proposing = true;
        var _ = proposer.barrier().whenComplete((shown, error) -> {
            if (error == null) {
                node.shownOwnEntry();
            }
            proposing = false;
        });
    }

    /** Completes if a majority follows this leader, and can send it keep-alives. */
    private CompletableFuture<Void> confirmMajority() {
        return health.isCutOffLeader() ? unavailable() : readBarrier();
    }

    static <T> CompletableFuture<T> unavailable() {
        return CompletableFuture.failedFuture(new StoreUnavailableException(Duration.ofSeconds(1)));
    }

    CompletableFuture<Void> readBarrier() {
        if (node.divergence() != null) {
            return unavailable();
        }
        if (showsEverything()) {
            return CompletableFuture.completedFuture(null);
        }
        // A barrier is ordered after this member's earlier proposals and shares a batch with its next ones.
        return proposer.hasCommands() || !node.hasCaughtUp() ? proposer.barrier() : reads.next();
    }

    /** A standalone member applies every write before acknowledging it, so its reads need no barrier. */
    private boolean showsEverything() {
        return config.isStandalone() && node.hasCaughtUp() && !closing;
    }

    @Override
    public void close() {
        if (closing) {
            return;
        }
        closing = true;
        ticker.shutdownNow();
        pulse.shutdownNow();
        health.close();
        forwardedKeepAlives.close();
        reads.close();
        proposer.close();
        node.close();
        completions.shutdown();
    }
}
