package dev.roster.server.store.raft.engine;

import dev.roster.server.store.Command;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.StoreException.StoreFullException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.raft.ExpiryState;
import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.HoldBackRules;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.disk.DiskWatch;
import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.raft.proposal.StateQuota;
import dev.roster.server.store.raft.transport.MemberTransport.MemberNetwork;
import dev.roster.server.store.state.Replicator;
import dev.roster.server.store.state.StateMachine;
import io.atomix.cluster.MemberId;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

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

    /** Retry delay when the disk is full; an operator has to free space first. */
    private static final Duration DISK_RETRY = Duration.ofSeconds(30);

    private final MemberEngine engine;

    private AtomixReplicator(MemberEngine engine) {
        this.engine = engine;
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
            MemberEngine engine = new MemberEngine(config, directory, machine, holdBack,
                    maxStateBytes, disk.apply(directory.raft()), network, meters, fatal);
            engine.begin(fatal);
            return new AtomixReplicator(engine);
        } catch (RuntimeException e) {
            if (e instanceof MemberStartException || !MemberStartException.isDiskError(e)) {
                throw e;
            }
            throw new MemberStartException("The data in " + directory.raft() + " can't be used: "
                    + (e.getCause() == null ? e : e.getCause()) + ".", MemberStartException.CHECK_THE_DISK, e);
        }
    }

    @Override
    public CompletableFuture<CommandResult> propose(Command command) {
        return ifThereIsRoom(command, engine.proposer::propose);
    }

    @Override
    public CompletableFuture<CommandResult> proposeWithNext(Command command) {
        return ifThereIsRoom(command, engine.proposer::proposeWithNext);
    }

    private CompletableFuture<CommandResult> ifThereIsRoom(Command command,
            Function<Command, CompletableFuture<CommandResult>> proposal) {
        if (engine.node.divergence() != null) {
            return MemberEngine.unavailable();
        }
        if (engine.disk.refuses(command)) {
            return CompletableFuture.failedFuture(new StoreFullException(DISK_RETRY));
        }
        if (engine.quota.refuses(command)) {
            return CompletableFuture.failedFuture(engine.quota.refusal());
        }
        return proposal.apply(command);
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        return engine.readBarrier();
    }

    /** Completes when all earlier log entries are applied locally, including those not yet known to be committed. */
    CompletableFuture<Void> logBarrier() {
        return engine.proposer.barrier();
    }

    @Override
    public CompletableFuture<Set<LeaseId>> keepAlive(Collection<LeaseId> ids) {
        return engine.warden.isLeading() ? engine.keepAlives.keepAlive(ids) : engine.forwardedKeepAlives.keepAlive(ids);
    }

    @Override
    public CompletableFuture<Optional<Duration>> timeToLive(LeaseId id) {
        return engine.keepAlives.timeToLive(id);
    }

    /** Returns whether a Helm rollback to the previous release has just begun. */
    public boolean isRollingBack() {
        return engine.rollbacks.isRollingBack();
    }

    @Override
    public CompletableFuture<Void> agreeOn(DataVersion version, boolean withoutSilent) {
        return engine.versions.agreeOn(version, withoutSilent);
    }

    @Override
    public StateMachine stateMachine() {
        return engine.replica;
    }

    /** Counts a decoded copy of part of the state against the limit. Called for each command, so it must be fast. */
    public void countCopy(LongSupplier bytes) {
        engine.quota.countCopy(bytes);
    }

    /** Returns the bytes that count against {@link #stateLimit}. */
    public long stateSize() {
        return engine.quota.size();
    }

    /** Returns the size limit for keys, values and leases, in bytes. */
    public long stateLimit() {
        return engine.quota.limit();
    }

    /** Returns the size that a full store can reach with its reserve. */
    public long largestState() {
        return engine.quota.end();
    }

    /** Returns the leader's expiry state; {@link dev.roster.server.store.StoreException} if there is no leader. */
    public CompletableFuture<ExpiryState> expiryState() {
        return engine.expiry.state();
    }

    /** Makes the leader expire the leases kept by self-preservation; returns the resulting expiry state. */
    public CompletableFuture<ExpiryState> releaseExpiry() {
        return engine.expiry.release();
    }

    /** Returns the leases that self-preservation keeps, and continues the hold of marked ones. For the leader. */
    public Set<LeaseId> heldLeases(Set<LeaseId> marked, Duration heldFor) {
        return engine.warden.held(marked, heldFor);
    }

    /** Records that clients can reach this member (the initial assumption). Leases get a full TTL from now. */
    public void serve() {
        engine.silence.serve();
        engine.node.setServing(true);
        engine.expiry.tellThatThisMemberServes();
    }

    /** Records that clients can't reach this member. While it leads, no lease expires for lack of a keep-alive. */
    public void ceaseToServe() {
        engine.silence.cease();
        engine.node.setServing(false);
    }

    /**
     * Registers a handler for requests from other members.
     *
     * @param subject the request type
     * @param answer called on the executor for each request
     */
    public void answerPeers(String subject, UnaryOperator<byte[]> answer, Executor executor) {
        engine.peerCalls.answer(subject, answer, executor);
    }

    /**
     * Sends a request to another member.
     *
     * @param member its id
     * @return fails with {@link StoreUnavailableException} on timeout or error
     */
    public CompletableFuture<byte[]> askPeer(String member, String subject, byte[] question, Duration timeout) {
        return engine.peerCalls.ask(member, subject, question, timeout);
    }

    /** Like {@link #askPeer}, for a value that does not change while the member runs, once it is not empty. */
    public CompletableFuture<byte[]> askPeerForConstant(String member, String subject, Duration timeout) {
        return engine.peerCalls.askConstant(member, subject, timeout);
    }

    /** Returns this member's id. */
    public String member() {
        return engine.config.member();
    }

    /** Returns the id of the leader, as far as this member knows. */
    public Optional<String> leader() {
        return Optional.ofNullable(engine.node.leader()).map(MemberId::id);
    }

    /** Returns the Raft term that this member is in. */
    public long term() {
        return engine.node.term();
    }

    /** Returns the index of the last log entry that is applied here. */
    long lastApplied() {
        return engine.node.lastApplied();
    }

    /** Returns whether this member has applied everything committed at its start, and applying is not stuck. */
    public boolean hasCaughtUp() {
        return engine.node.hasCaughtUp() && !engine.health.isApplyStuck();
    }

    /** Returns for how long the Raft thread has run no task, as when the disk hangs. */
    public Duration blockedFor() {
        return engine.health.blockedFor();
    }

    /** Returns how this member's data differs from the majority's, if it has diverged. It then serves no client. */
    public Optional<String> divergence() {
        return Optional.ofNullable(engine.node.divergence());
    }

    /** Returns a difference between the members' data for which no majority agrees. */
    public Optional<String> disagreement() {
        return Optional.ofNullable(engine.health.disagreement());
    }

    /** Returns whether this member's disk has space for new data. */
    public boolean hasRoom() {
        return engine.disk.hasRoom();
    }

    /** Returns the bytes that a nearly full disk still accepts; empty while it has room. */
    public OptionalLong diskReserveLeft() {
        return engine.disk.reserveLeft();
    }

    /** Returns all members as far as this one knows, ordered by id. */
    public List<MemberStatus> members() {
        return engine.health.members();
    }

    /** Returns the other members, except those that have diverged and read replicas that have had to end their streams. */
    public Set<String> peers() {
        return engine.health.peers();
    }

    /** Returns the id of the cluster, empty while this member has not joined one. */
    public Optional<UUID> cluster() {
        return Optional.ofNullable(engine.node.cluster());
    }

    /**
     * Requests a membership change from the leader; may be called on any member.
     *
     * @return completes once the change is committed; fails with {@code MembershipRefusedException} if it is rejected,
     *     and with {@link StoreUnavailableException} if there is no leader or
     *     the leader does not report the outcome in time
     */
    public CompletableFuture<Void> change(MembershipChange change) {
        return engine.node.noting(change, engine.members.change(change));
    }

    /** Transfers leadership to another voter if this member leads; returns true if it does not lead afterwards. */
    public CompletableFuture<Boolean> resign() {
        return member().equals(leader().orElse(null))
                ? engine.members.resign()
                : CompletableFuture.completedFuture(true);
    }

    /**
     * Takes a snapshot now and compacts the log, however short the log is.
     *
     * @return completes when both are done; fails, changing nothing, if the snapshot could not be written
     */
    public CompletableFuture<Void> takeSnapshot() {
        return engine.node.takeSnapshot();
    }

    @Override
    public void close() {
        engine.close();
    }
}
