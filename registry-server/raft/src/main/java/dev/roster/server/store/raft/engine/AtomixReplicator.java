package dev.roster.server.store.raft.engine;

import dev.roster.server.store.Command;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.StoreException.StoreFullException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.codec.BatchMachine.Batch;
import dev.roster.server.store.raft.ExpiryState;
import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.HoldBackRules;
import dev.roster.server.store.raft.LogMetrics;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MemberVersion;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.compaction.SnapshotTaker.CapturedImage;
import dev.roster.server.store.raft.consensus.AppliedIndex;
import dev.roster.server.store.raft.consensus.ReadIndex;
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
import dev.roster.server.store.state.Replicator;
import dev.roster.server.store.state.StateMachine;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable replicator: a command is acknowledged only after it is on disk on a majority of the members and applied
 * locally. A standalone member is its own majority.
 */
public final class AtomixReplicator implements Replicator {

    /** Size limit for keys, values and leases of a member that is started without one. */
    public static final long DEFAULT_STATE_BYTES = StateQuota.DEFAULT_BYTES;

    /** Largest allowed state size limit. */
    public static final long MAX_STATE_BYTES = StateQuota.MAX_BYTES;

    /** Smallest allowed state size limit. */
    public static final long MIN_STATE_BYTES = StateQuota.MIN_BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(AtomixReplicator.class);

    /** How often command and lease deadlines are checked. */
    private static final Duration TICK = Duration.ofMillis(100);

    /** Retry delay when the disk is full; an operator has to free space first. */
    private static final Duration DISK_RETRY = Duration.ofSeconds(30);

    private final RaftConfig config;
    private final StateMachine replica;
    private final RaftNode node;
    private final Proposer proposer;
    private final ReadIndex readIndex;
    private final ReadBarrier reads;
    private final LeaseGracePeriod silence;
    private final LeaseExpirer warden;
    private final KeepAliveRelay keepAlives;
    private final KeepAliveBatcher forwardedKeepAlives;
    private final ExpiryRelay expiry;
    private final MembershipRelay members;
    private final PeerCalls peerCalls;
    private final VersionAgreement versions;
    private final DiskWatch disk;
    private final StateQuota quota;
    private final MemberHealth health;
    private final DiskHandover diskHandover;
    private volatile boolean closing;
    private volatile boolean proposing;
    private CompletableFuture<?> entryAfterSnapshot = CompletableFuture.completedFuture(null);
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("roster-store-ticker").factory());
    private final ScheduledExecutorService pulse = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("roster-store-pulse").factory());
    private final ExecutorService completions = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("roster-store-completion-", 0).factory());

    private AtomixReplicator(RaftConfig config, MemberDirectory directory, BatchMachine machine,
            HoldBackRules holdBack, long maxStateBytes, DiskWatch disk, MemberNetwork network, MeterRegistry meters,
            FatalHandler fatal) {
        LogMetrics metrics = new LogMetrics(meters);
        this.config = config;
        this.replica = machine.stateMachine();
        this.quota = new StateQuota(replica::bytes, replica::dataVersion, maxStateBytes, meters);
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
                node.openLink(types, this::understandsOneWayMessages),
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
                disk::hasRoom, node.syncs(), replica::dataVersion);
        this.diskHandover = new DiskHandover(disk, node.syncs(), members, config.electionTimeout(), metrics,
                System::nanoTime);
        this.peerCalls = new PeerCalls(node.messages(), node.transport()::connectionsTo);
        this.versions = new VersionAgreement(peerCalls, config.version(), node.memberList()::others,
                node.memberList()::isReplica, replica,
                this::readBarrier, proposer::propose, System::nanoTime, meters);
        this.health = new MemberHealth(node, peers, peerCalls, expiry, versions, replica, applied, TICK, meters);
        replica.addListener(new VersionGuard(replica, config.version().knows(), directory, unlessClosing));
    }

    /** Starts the member with the default self-preservation rules. */
    public static AtomixReplicator start(RaftConfig config, BatchMachine machine, MeterRegistry meters,
            FatalHandler fatal) {
        return start(config, machine, HoldBackRules.DEFAULT, DEFAULT_STATE_BYTES, meters, fatal);
    }

    /** Returns the largest state size limit that fits a heap of this size. */
    public static long fittingStateBytes(long heap) {
        return StateQuota.fitting(heap);
    }

    /**
     * Opens the member's data and port and joins the cluster. Returns before there is a leader; commands wait for one.
     *
     * @param holdBack the self-preservation rules for lease expiry
     * @param maxStateBytes size limit for keys, values and leases, from {@link #MIN_STATE_BYTES} to
     *     {@link #MAX_STATE_BYTES}; beyond it, {@link dev.roster.server.store.StoreException.StateFullException}
     * @param fatal called when the member must stop
     * @throws MemberStartException if the data can't be trusted, or the data or the port is in use
     */
    public static AtomixReplicator start(RaftConfig config, BatchMachine machine, HoldBackRules holdBack,
            long maxStateBytes, MeterRegistry meters, FatalHandler fatal) {
        return start(config, machine, holdBack, maxStateBytes, directory -> DiskWatch.of(directory, meters),
                MemberNetwork.TCP, meters, fatal);
    }

    /** Starts the member with the default rules on a test's network. */
    static AtomixReplicator start(RaftConfig config, BatchMachine machine, MemberNetwork network, MeterRegistry meters,
            FatalHandler fatal) {
        return start(config, machine, HoldBackRules.DEFAULT, DEFAULT_STATE_BYTES,
                directory -> DiskWatch.of(directory, meters), network, meters, fatal);
    }

    /** Starts the member with the default rules; a test controls the free disk space and the state size limit. */
    static AtomixReplicator start(RaftConfig config, BatchMachine machine, long maxStateBytes, DiskWatch disk,
            MeterRegistry meters, FatalHandler fatal) {
        return start(config, machine, HoldBackRules.DEFAULT, maxStateBytes, directory -> disk, MemberNetwork.TCP,
                meters, fatal);
    }

    private static AtomixReplicator start(RaftConfig config, BatchMachine machine, HoldBackRules holdBack,
            long maxStateBytes, Function<Path, DiskWatch> disk, MemberNetwork network, MeterRegistry meters,
            FatalHandler fatal) {
        KryoWithoutUnsafe.apply();
        MemberDirectory directory = MemberDirectory.open(config.directory(), config.member(),
                config.version().knows());
        try {
            AtomixReplicator replicator = new AtomixReplicator(config, directory, machine, holdBack,
                    maxStateBytes, disk.apply(directory.raft()), network, meters, fatal);
            replicator.begin(fatal);
            return replicator;
        } catch (RuntimeException e) {
            if (e instanceof MemberStartException || !MemberStartException.isDiskError(e)) {
                throw e;
            }
            throw new MemberStartException("The data in " + directory.raft() + " can't be used: "
                    + (e.getCause() == null ? e : e.getCause()) + ".", MemberStartException.CHECK_THE_DISK, e);
        }
    }

    private void begin(FatalHandler fatal) {
        node.onRoleChange(this::onRole);
        node.onLeaderChange(proposer::leaderChanged);
        readIndex.open();
        keepAlives.open();
        expiry.open();
        members.open();
        versions.open();
        health.open();
        var _ = node.join().whenComplete((joined, error) -> {
            if (error != null && !closing) {
                fatal.fatal("This member could not take part in the cluster: " + error.getMessage(), error);
            }
        });
        proposer.connect();
        var _ = pulse.scheduleAtFixedRate(this::beat, 0, TICK.toMillis(), TimeUnit.MILLISECONDS);
        var _ = ticker.scheduleAtFixedRate(this::tick, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean understandsOneWayMessages(MemberId member) {
        return versions.of(member.id(), false).filter(MemberVersion::oneWayMessages).isPresent();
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
                quota.look();
                versions.tick();
            }
            if (warden.isLeading()) {
                diskHandover.look();
            }
            if (leader().filter(leader -> !leader.equals(member())).isPresent()) {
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

    private static <T> CompletableFuture<T> unavailable() {
        return CompletableFuture.failedFuture(new StoreUnavailableException(Duration.ofSeconds(1)));
    }

    @Override
    public CompletableFuture<CommandResult> propose(Command command) {
        return ifThereIsRoom(command, proposer::propose);
    }

    @Override
    public CompletableFuture<CommandResult> proposeWithNext(Command command) {
        return ifThereIsRoom(command, proposer::proposeWithNext);
    }

    private CompletableFuture<CommandResult> ifThereIsRoom(Command command,
            Function<Command, CompletableFuture<CommandResult>> proposal) {
        if (node.divergence() != null) {
            return unavailable();
        }
        if (disk.refuses(command)) {
            return CompletableFuture.failedFuture(new StoreFullException(DISK_RETRY));
        }
        if (quota.refuses(command)) {
            return CompletableFuture.failedFuture(quota.refusal());
        }
        return proposal.apply(command);
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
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

    /** Completes when all earlier log entries are applied locally, including those not yet known to be committed. */
    CompletableFuture<Void> logBarrier() {
        return proposer.barrier();
    }

    @Override
    public CompletableFuture<Set<LeaseId>> keepAlive(Collection<LeaseId> ids) {
        return warden.isLeading() ? keepAlives.keepAlive(ids) : forwardedKeepAlives.keepAlive(ids);
    }

    @Override
    public CompletableFuture<Optional<Duration>> timeToLive(LeaseId id) {
        return keepAlives.timeToLive(id);
    }

    @Override
    public CompletableFuture<Void> agreeOn(DataVersion version) {
        return versions.agreeOn(version);
    }

    @Override
    public StateMachine stateMachine() {
        return replica;
    }

    /** Counts a decoded copy of part of the state against the limit. Called for each command, so it must be fast. */
    public void countCopy(LongSupplier bytes) {
        quota.countCopy(bytes);
    }

    /** Returns the bytes that count against {@link #stateLimit}. */
    public long stateSize() {
        return quota.size();
    }

    /** Returns the size limit for keys, values and leases, in bytes. */
    public long stateLimit() {
        return quota.limit();
    }

    /** Returns the leader's expiry state; {@link dev.roster.server.store.StoreException} if there is no leader. */
    public CompletableFuture<ExpiryState> expiryState() {
        return expiry.state();
    }

    /** Makes the leader expire the leases kept by self-preservation; returns the resulting expiry state. */
    public CompletableFuture<ExpiryState> releaseExpiry() {
        return expiry.release();
    }

    /** Records that clients can reach this member (the initial assumption). Leases get a full TTL from now. */
    public void serve() {
        silence.serve();
        node.setServing(true);
        expiry.tellThatThisMemberServes();
    }

    /** Records that clients can't reach this member. While it leads, no lease expires for lack of a keep-alive. */
    public void ceaseToServe() {
        silence.cease();
        node.setServing(false);
    }

    /**
     * Registers a handler for requests from other members.
     *
     * @param subject the request type
     * @param answer called on the executor for each request
     */
    public void answerPeers(String subject, UnaryOperator<byte[]> answer, Executor executor) {
        peerCalls.answer(subject, answer, executor);
    }

    /**
     * Sends a request to another member.
     *
     * @param member its id
     * @return fails with {@link StoreUnavailableException} on timeout or error
     */
    public CompletableFuture<byte[]> askPeer(String member, String subject, byte[] question, Duration timeout) {
        return peerCalls.ask(member, subject, question, timeout);
    }

    /** Like {@link #askPeer}, for a value that does not change while the member runs, once it is not empty. */
    public CompletableFuture<byte[]> askPeerForConstant(String member, String subject, Duration timeout) {
        return peerCalls.askConstant(member, subject, timeout);
    }

    /** Returns this member's id. */
    public String member() {
        return config.member();
    }

    /** Returns the id of the leader, as far as this member knows. */
    public Optional<String> leader() {
        return Optional.ofNullable(node.leader()).map(MemberId::id);
    }

    /** Returns the Raft term that this member is in. */
    public long term() {
        return node.term();
    }

    /** Returns the index of the last log entry that is applied here. */
    long lastApplied() {
        return node.lastApplied();
    }

    /** Returns whether this member has applied everything committed at its start, and applying is not stuck. */
    public boolean hasCaughtUp() {
        return node.hasCaughtUp() && !health.isApplyStuck();
    }

    /** Returns for how long the Raft thread has run no task, as when the disk hangs. */
    public Duration blockedFor() {
        return health.blockedFor();
    }

    /** Returns how this member's data differs from the majority's, if it has diverged. It then serves no client. */
    public Optional<String> divergence() {
        return Optional.ofNullable(node.divergence());
    }

    /** Returns a difference between the members' data for which no majority agrees. */
    public Optional<String> disagreement() {
        return Optional.ofNullable(health.disagreement());
    }

    /** Returns whether this member's disk has space for new data. */
    public boolean hasRoom() {
        return disk.hasRoom();
    }

    /** Returns all members as far as this one knows, ordered by id. */
    public List<MemberStatus> members() {
        return health.members();
    }

    /** Returns the other members, except those that have diverged and read replicas that have had to end their streams. */
    public Set<String> peers() {
        return health.peers();
    }

    /** Returns the id of the cluster, empty while this member has not joined one. */
    public Optional<UUID> cluster() {
        return Optional.ofNullable(node.cluster());
    }

    /**
     * Requests a membership change from the leader; may be called on any member.
     *
     * @return completes once the change is committed; fails with {@code MembershipRefusedException} if it is rejected,
     *     and with {@link StoreUnavailableException} if there is no leader or
     *     the leader does not report the outcome in time
     */
    public CompletableFuture<Void> change(MembershipChange change) {
        return node.noting(change, members.change(change));
    }

    /** Transfers leadership to another voter if this member leads; returns true if it does not lead afterwards. */
    public CompletableFuture<Boolean> resign() {
        return member().equals(leader().orElse(null)) ? members.resign() : CompletableFuture.completedFuture(true);
    }

    /**
     * Takes a snapshot now and compacts the log, however short the log is.
     *
     * @return completes when both are done; fails, changing nothing, if the snapshot could not be written
     */
    public CompletableFuture<Void> takeSnapshot() {
        return node.takeSnapshot();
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
