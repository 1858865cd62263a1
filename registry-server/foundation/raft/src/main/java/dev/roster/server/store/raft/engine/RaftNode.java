package dev.roster.server.store.raft.engine;

import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.LogMetrics;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.compaction.SnapshotTaker.CapturedImage;
import dev.roster.server.store.raft.compaction.Snapshots;
import dev.roster.server.store.raft.consensus.AppliedIndex;
import dev.roster.server.store.raft.consensus.DurableRaftContext;
import dev.roster.server.store.raft.consensus.GuardedProtocol;
import dev.roster.server.store.raft.consensus.InlineContext;
import dev.roster.server.store.raft.consensus.LeaderRouting;
import dev.roster.server.store.raft.consensus.LostEntries;
import dev.roster.server.store.raft.consensus.PersistentState;
import dev.roster.server.store.raft.consensus.ReadIndex;
import dev.roster.server.store.raft.consensus.ReadIndexState;
import dev.roster.server.store.raft.consensus.ReplicationState;
import dev.roster.server.store.raft.consensus.SessionLink;
import dev.roster.server.store.raft.disk.ClusterIdentity;
import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.raft.disk.RecentSyncs;
import dev.roster.server.store.raft.log.LogInspection;
import dev.roster.server.store.raft.log.SegmentFile;
import dev.roster.server.store.raft.membership.AutoJoin;
import dev.roster.server.store.raft.membership.Bootstrap;
import dev.roster.server.store.raft.membership.DeadReplicas;
import dev.roster.server.store.raft.membership.MemberList;
import dev.roster.server.store.raft.membership.MemberReachability;
import dev.roster.server.store.raft.membership.Membership;
import dev.roster.server.store.raft.membership.OutsiderWatch;
import dev.roster.server.store.raft.membership.ReplicaJoin;
import dev.roster.server.store.raft.snapshot.SnapshotInspection;
import dev.roster.server.store.raft.snapshot.StateFiles;
import dev.roster.server.store.raft.snapshot.StorePrimitiveType;
import dev.roster.server.store.raft.transport.ClusterScope;
import dev.roster.server.store.raft.transport.MemberTransport;
import dev.roster.server.store.raft.transport.MemberTransport.MemberNetwork;
import dev.roster.server.store.raft.transport.PeerStatus;
import dev.roster.server.store.raft.transport.PeerStatusRpc;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.primitive.partition.PartitionId;
import io.atomix.protocols.raft.RaftClient;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.impl.DefaultRaftServer;
import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.protocols.raft.storage.system.Configuration;
import io.atomix.storage.StorageException;
import io.atomix.storage.StorageLevel;
import io.atomix.utils.concurrent.ThreadModel;
import io.atomix.utils.serializer.Namespace;
import io.atomix.utils.serializer.Serializer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One member of the Raft group: transport, server with its guards, and a client of the group. */
public final class RaftNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    /** Largest log entry; a batch of one {@code Proposer.MAX_COMMAND_BYTES} command fits with room to spare. */
    static final int MAX_ENTRY_BYTES = 2_500_000;

    /** A standalone member has no other leader to wait for. */
    private static final Duration STANDALONE_ELECTION_TIMEOUT = Duration.ofMillis(50);

    /** Atomix 3.1.12 does not register the messages for leadership transfer, so it can't send them. */
    public static final Namespace PROTOCOL = Namespace.builder().register(RaftNamespaces.RAFT_PROTOCOL)
            .register(TransferRequest.class).register(TransferResponse.class).build();

    private static final int THREADS = 4;
    private static final long STOP_SECONDS = 10;

    private final MemberTransport transport;
    private final DurableRaftContext raft;
    private final DefaultRaftServer server;
    private final RaftClient client;
    private final List<MemberId> members;
    private final ClusterIdentity identity;
    private final ClusterScope scope;
    private final PeerStatusRpc inquiry;
    private final Membership membership;
    private final DeadReplicas deadReplicas;
    private final MemberList list;
    private final @Nullable ReplicaJoin replica;
    private final AutoJoin admission;
    private final OutsiderWatch outsiders;
    private final Snapshots snapshots;
    private final ScheduledExecutorService timer;
    private volatile Bootstrap.@Nullable Outcome admitted;
    private volatile @Nullable Bootstrap bootstrap;

    private RaftNode(MemberTransport transport, ClusterScope scope, DurableRaftContext raft, RaftClient client,
            List<MemberId> members, ClusterIdentity identity, Snapshots snapshots,
            RaftConfig config, FatalHandler fatal) {
        this.transport = transport;
        this.raft = raft;
        this.server = new DefaultRaftServer(raft);
        this.client = client;
        this.members = members;
        this.identity = identity;
        this.scope = scope;
        this.inquiry = new PeerStatusRpc(transport.getCommunicationService(), raft.localMemberId());
        this.list = new MemberList(config, raft);
        this.replica = config.replica()
                ? new ReplicaJoin(raft, list, identity, transport.getCommunicationService(), fatal)
                : null;
        this.membership = new Membership(raft, member -> list.isReachable(member) && raft.peers().counts(member));
        this.deadReplicas = new DeadReplicas(raft, membership, transport::isRefusing);
        this.admission = new AutoJoin(config.joinsByItself(), transport.getCommunicationService(), raft.localMemberId(),
                System::nanoTime);
        this.outsiders = new OutsiderWatch(inquiry, list::contacts, identity::id, identity.left(),
                this::configurationIndex, config.replica() ? () -> leader() != null : raft.peers()::hasHeardLeader,
                System::nanoTime, fatal);
        this.timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("roster-store-members").factory());
        this.snapshots = snapshots;
    }

    /**
     * Opens and checks the port and the data, without joining the group yet.
     *
     * @throws MemberStartException if the port is in use or the data is damaged
     */
    static RaftNode open(RaftConfig config, MemberDirectory directory, StorePrimitiveType types, AppliedIndex applied,
            CapturedImage captured,
            StateFiles files, MemberNetwork network, LogMetrics metrics, FatalHandler fatal) {
        PersistentState state = PersistentState.open(directory.raft(), MemberDirectory.GROUP);
        Optional<SegmentFile> lastFile = LogInspection.check(directory.raft(), MemberDirectory.GROUP, state.mark(),
                SnapshotInspection.lastCovered(directory.raft(), MemberDirectory.GROUP));
        MemberTransport transport = MemberTransport.create(config, directory.raft(), network);
        MemberId self = MemberId.from(config.member());
        try {
            transport.start().join();
        } catch (CompletionException e) {
            var _ = transport.stop();
            throw new MemberStartException("The member port " + config.bindAddress() + ":" + config.self().port()
                    + " can't be opened: " + e.getCause(),
                    "Stop what uses it, or give another with roster.cluster.port.", e);
        }
        try {
            ClusterScope scope = new ClusterScope(transport.getCommunicationService());
            GuardedProtocol protocol = new GuardedProtocol(MemberDirectory.GROUP, Serializer.using(PROTOCOL),
                    scope);
            RaftStorage storage = storage(directory.raft());
            lastFile.flatMap(SegmentFile::lastEntry).ifPresent(last -> state.completeMembers(last, storage));
            state.restoreMembers(storage);
            ReplicaJoin.checkRole(config, storage);
            DurableRaftContext raft = new DurableRaftContext(MemberDirectory.GROUP, self,
                    transport.getMembershipService(), protocol,
                    storage, types,
                    ThreadModel.SHARED_THREAD_POOL.factory("raft-server-%d", THREADS, LOG), state, metrics,
                    fatal);
            raft.setElectionTimeout(config.isStandalone() ? STANDALONE_ELECTION_TIMEOUT : config.electionTimeout());
            raft.setHeartbeatInterval(config.heartbeatInterval());
            raft.guardApplies(applied);
            if (config.isStandalone()) {
                InlineContext.applyOnRaftThread(raft);
            }
            SnapshotInspection.check(raft.snapshots(), files, raft.getLogReader().getFirstIndex());
            raft.snapshots().guardReads(
                    config.isStandalone() ? raft.getThreadContext() : raft.getServiceManager().executor(),
                    cause -> fatal.fatal("The snapshot can't be read. " + MemberStartException.CHECK_THE_DISK, cause));
            raft.beginLogBehindSnapshot();
            ClusterIdentity identity = ClusterIdentity.open(directory.raft().resolve("cluster"), raft.hasData(),
                    UUID::randomUUID);
            transport.useCluster(identity::cluster);
            protocol.bind(raft, config.replica());
            List<MemberId> members = config.members().stream().map(member -> MemberId.from(member.id())).toList();
            RaftClient client = RaftClient.builder(members)
                    .withClientId(config.member())
                    .withMemberId(self)
                    .withPartitionId(PartitionId.from(MemberDirectory.GROUP, 1))
                    .withProtocol(new LeaderRouting(MemberDirectory.GROUP, Serializer.using(PROTOCOL), scope, raft))
                    .build();
            return new RaftNode(transport, scope, raft, client, members, identity,
                    new Snapshots(raft, scope, captured, files, metrics),
                    config, fatal);
        } catch (StorageException | java.nio.BufferUnderflowException e) {
            var _ = transport.stop();
            throw new MemberStartException("The log in " + directory.raft() + " can't be read: " + e,
                    MemberStartException.TAKE_STATE_ANEW, e);
        } catch (RuntimeException e) {
            var _ = transport.stop();
            throw e;
        }
    }

    static RaftStorage storage(Path raft) {
        return RaftStorage.builder()
                .withPrefix(MemberDirectory.GROUP)
                .withDirectory(raft.toFile())
                .withStorageLevel(StorageLevel.DISK)
                .withMaxSegmentSize(MemberDirectory.SEGMENT_BYTES)
                .withMaxEntrySize(MAX_ENTRY_BYTES)
                .withDynamicCompaction(false)
                .withFreeDiskBuffer(0.01)
                .withNamespace(RaftNamespaces.RAFT_STORAGE)
                .build();
    }

    /** Joins the group. The future completes when a leader is known and this member has caught up once. */
    CompletableFuture<RaftServer> join(RollbackRefusal rollbacks) {
        var _ = timer.scheduleAtFixedRate(this::lookForOutsiders, 1, 1, TimeUnit.SECONDS);
        if (raft.divergence().isOn()) {
            // It only tells the others that it has diverged.
            raft.end();
            scope.enter(identity.id());
            return new CompletableFuture<>();
        }
        snapshots.start();
        LostEntries.open(scope, raft);
        if (replica != null) {
            return replica.start()
                    .thenCompose(id -> begin(new Bootstrap.Outcome(id, Bootstrap.Outcome.Role.REPLICA, 0)));
        }
        rollbacks.open(this::standingOf);
        deadReplicas.start();
        if (raft.hasData() || raft.abstention().isOn() || (raft.hasVoted() && identity.cluster() != null)) {
            scope.enter(identity.id());
            return client.connect().thenCompose(connected -> server.bootstrap(members));
        }
        Bootstrap search = new Bootstrap(inquiry, raft.localMemberId(), identity, othersOf(members), timer,
                admission::askToBeAdded);
        bootstrap = search;
        return search.find().thenCompose(this::begin);
    }

    private CompletableFuture<RaftServer> begin(Bootstrap.Outcome outcome) {
        UUID cluster = identity.adopt(outcome.cluster());
        if (!cluster.equals(outcome.cluster())) {
            throw new IllegalStateException("this member is of cluster " + cluster + ", the others are of "
                    + outcome.cluster());
        }
        if (outcome.role() == Bootstrap.Outcome.Role.VOTER) {
            raft.abstention().begin();
        }
        LOG.info("This member is a {} of cluster {}", outcome.role().name().toLowerCase(Locale.ROOT), cluster);
        outsiders.admitted();
        admitted = outcome;
        scope.enter(cluster);
        return client.connect().thenCompose(connected -> switch (outcome.role()) {
            case LEARNER, REPLICA -> server.listen(members);
            case FOUNDER, VOTER -> server.bootstrap(members);
        });
    }

    /** Returns this member's status, with the caller's role in its member list. */
    private PeerStatus standingOf(MemberId asker) {
        boolean hasData = raft.hasData();
        Bootstrap search = bootstrap;
        UUID founder = hasData && search != null ? search.founderProposal(asker) : null;
        return new PeerStatus(hasData, founder == null ? identity.proposal() : founder, identity.cluster(),
                raft.committedListIndex(),
                list.roleOf(asker.id()));
    }

    private long configurationIndex() {
        if (replica != null) {
            // No list stops a read replica: it joins again.
            return Long.MAX_VALUE;
        }
        Configuration list = raft.getCluster().getConfiguration();
        Bootstrap.Outcome outcome = admitted;
        return Math.max(list == null ? 0 : list.index(), outcome == null ? 0 : outcome.configuration());
    }

    private void lookForOutsiders() {
        try {
            // A member without data may have been removed before it got any, or admitted by an outdated member. Until
            // the leader has sent it the list, it cannot distinguish an outdated response from a removal.
            boolean waitsInVain = (admitted != null || replica != null || abstains()) && outsiders.hasNoLeader();
            if ((raft.hasData() || waitsInVain || (admission.isWanted() && abstains())) && identity.cluster() != null) {
                outsiders.tick();
            }
        } catch (RuntimeException e) {
            // An exception would silently cancel the schedule.
            LOG.error("looking for the other members failed", e);
        }
    }

    private List<MemberId> othersOf(List<MemberId> all) {
        return all.stream().filter(member -> !member.equals(raft.localMemberId())).toList();
    }

    MemberList memberList() {
        return list;
    }

    void setServing(boolean serving) {
        if (replica != null) {
            replica.setServing(serving);
        }
    }

    /** Keeps a read replica from joining again if this change removes it. */
    CompletableFuture<Void> noting(MembershipChange change, CompletableFuture<Void> outcome) {
        return replica != null && change.equals(new MembershipChange.Remove(raft.localMemberId().id()))
                ? outcome.thenRun(replica::stayOut)
                : outcome;
    }

    /** Returns each member's status as this one sees it; empty while it has not joined a cluster. */
    List<MemberReachability.Entry> rollCall() {
        return identity.cluster() == null ? List.of() : list.rollCall();
    }

    ReplicationState replication() {
        return ReplicationState.of(raft, list::isReachable, deadReplicas.silent());
    }

    /** Periodically requests promotion to voter, if this member joined automatically. */
    void askForVote(Function<MembershipChange, CompletableFuture<Void>> leader) {
        admission.askForVote(() -> hasCaughtUp() && list.roleOf(raft.localMemberId().id()) == PeerStatus.Role.LEARNER,
                leader);
    }

    /** Returns the messaging service, scoped to this cluster. */
    ClusterCommunicationService messages() {
        return scope;
    }

    /** Returns the membership operations; use them on the Raft thread. */
    Membership membership() {
        return membership;
    }

    Executor raftThread() {
        return raft.getThreadContext();
    }

    /** Tells whether this member has lost its data, so that it has no vote. */
    boolean abstains() {
        return raft.abstention().isOn();
    }

    /** Tells whether this member abstains, and has yet to apply an entry that it has proposed since. */
    boolean needsOwnEntry() {
        return abstains() && !raft.abstention().mayEnd();
    }

    /** See {@code CommittedHistory.start}. */
    void guardHistory(Function<MemberId, CompletableFuture<?>> hasMajority) {
        raft.history().start(scope, hasMajority);
    }

    /** Returns the cause if this member has diverged. */
    @Nullable
    String divergence() {
        return raft.divergence().cause();
    }

    void diverge(String cause) {
        raft.getThreadContext().execute(() -> raft.diverge(cause));
    }

    void noteDiverged(Set<String> members) {
        raft.peers().noteDiverged(members);
    }

    void stepDown() {
        raft.getThreadContext().execute(raft::stepDown);
    }

    RecentSyncs syncs() {
        return raft.syncs();
    }

    /** Records that an entry which this member proposed after {@link #abstains} became true is applied locally. */
    void shownOwnEntry() {
        raft.abstention().shownOwnEntry();
    }

    /** Asks the leader to transfer leadership to this member. */
    CompletableFuture<?> takeOver() {
        return raft.abstention().isOn() || raft.divergence().isOn()
                ? CompletableFuture.failedFuture(new IllegalStateException("this member has no vote"))
                : server.promote();
    }

    /** Returns this member's cluster id, or null while it has not joined one. */
    @Nullable
    UUID cluster() {
        return identity.cluster();
    }

    /** Registers a listener for this member's role changes, called on the Raft thread. */
    void onRoleChange(Consumer<RaftServer.Role> listener) {
        server.addRoleChangeListener(listener);
    }

    /** Registers a listener for leader changes, called on the Raft thread. */
    void onLeaderChange(Runnable listener) {
        raft.addLeaderElectionListener(leader -> listener.run());
    }

    MemberTransport transport() {
        return transport;
    }

    /** Starts handling proposals and commit notices, and returns the link for this member's own batches. */
    SessionLink openLink(StorePrimitiveType type) {
        raft.notices().open(scope);
        return new SessionLink(client, type, raft, scope);
    }

    /** Returns the leader as far as this member knows, or null. */
    @Nullable
    MemberId leader() {
        return raft.knownLeader();
    }

    ReadIndex newReadIndex() {
        return new ReadIndex(raft.localMemberId(), new ReadIndexState(raft), scope);
    }

    long lastApplied() {
        return raft.getLastApplied();
    }

    long term() {
        return raft.getTerm();
    }

    /** Returns whether everything committed at this member's start is applied, with no snapshot left to install. */
    boolean hasCaughtUp() {
        return raft.hasCaughtUp() && snapshots.hasCaughtUp() && !raft.divergence().isOn();
    }

    boolean needsEntryAfterSnapshot() {
        return raft.needsEntryAfterSnapshot();
    }

    /** Returns how many entries are committed, as far as this member knows. */
    long commitIndex() {
        return raft.getCommitIndex();
    }

    /** Takes a snapshot now, even if none is due. */
    CompletableFuture<Void> takeSnapshot() {
        return snapshots.take();
    }

    void requestSnapshot() {
        snapshots.request();
    }

    @Override
    public void close() {
        snapshots.close();
        timer.shutdownNow();
        await("client", client.close());
        if (replica != null) {
            await("replica", replica.leave());
        }
        raft.end();
        // Atomix interrupts its threads when it closes, and an interrupt closes files under their readers: let it finish.
        await("log", CompletableFuture.runAsync(() -> {}, raft.getThreadContext())
                .thenRunAsync(() -> {}, raft.getServiceManager().executor())
                .thenRunAsync(() -> {}, raft.getThreadContext()));
        await("server", server.isRunning() ? server.shutdown() : closeUnstarted());
        await("transport", transport.stop());
    }

    private CompletableFuture<Void> closeUnstarted() {
        raft.close();
        return CompletableFuture.completedFuture(null);
    }

    private static void await(String part, CompletableFuture<Void> future) {
        try {
            future.get(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | java.util.concurrent.ExecutionException e) {
            LOG.warn("The Raft {} did not stop cleanly: {}", part, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
