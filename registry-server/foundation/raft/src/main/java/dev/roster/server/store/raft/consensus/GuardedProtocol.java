package dev.roster.server.store.raft.consensus;

import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.partition.impl.RaftServerCommunicator;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.CommandRequest;
import io.atomix.protocols.raft.protocol.CommandResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.JoinRequest;
import io.atomix.protocols.raft.protocol.JoinResponse;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.TransferResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.atomix.utils.serializer.Serializer;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The protocol between members. It passes Raft messages through the guards against the defects of Atomix 3.1.12.
 */
public final class GuardedProtocol extends RaftServerCommunicator {

    private final RaftServerProtocol wire;
    private final ClusterCommunicationService communication;
    private final CompletableFuture<Guards> guards = new CompletableFuture<>();

    private record Guards(DurableRaftContext raft, ReplicationGuard replication, FollowerGuard follower,
            ElectionGuard election, LeadershipTransfer transfer) {}

    public GuardedProtocol(String name, Serializer serializer, ClusterCommunicationService communication) {
        super(name, serializer, communication);
        this.communication = communication;
        this.wire = new RaftServerCommunicator(name, serializer, communication);
    }

    /** Sets the Raft context; earlier requests wait. Not in the constructor, since the context needs the protocol. */
    public void bind(DurableRaftContext raft, boolean replica) {
        guards.complete(
                new Guards(raft, new ReplicationGuard(raft, wire, communication), new FollowerGuard(raft, replica),
                        new ElectionGuard(raft, wire, System::nanoTime, replica), new LeadershipTransfer(raft)));
    }

    @Override
    public CompletableFuture<AppendResponse> append(MemberId member, AppendRequest request) {
        return guards.join().replication().append(member, request);
    }

    @Override
    public CompletableFuture<ConfigureResponse> configure(MemberId member, ConfigureRequest request) {
        return guards.join().replication().configure(member);
    }

    @Override
    public CompletableFuture<InstallResponse> install(MemberId member, InstallRequest request) {
        return guards.join().replication().install(member, request);
    }

    @Override
    public CompletableFuture<PollResponse> poll(MemberId member, PollRequest request) {
        return guards.join().election().poll(member, request);
    }

    @Override
    public CompletableFuture<VoteResponse> vote(MemberId member, VoteRequest request) {
        return guards.join().election().vote(member, request);
    }

    /**
     * Answers this member's own request to join, which Atomix repeats from the start until it succeeds. Atomix would store the
     * list in a leader's response as committed, whether it is or not; it ignores one with index 0.
     */
    @Override
    public CompletableFuture<JoinResponse> join(MemberId member, JoinRequest request) {
        Collection<RaftMember> members = guards.join().raft().getCluster().getMembers();
        return CompletableFuture.completedFuture(members.contains(request.member())
                ? JoinResponse.builder().withStatus(RaftResponse.Status.OK).withIndex(0).withTerm(0).withTime(1)
                        .withMembers(members).build()
                : notAMember());
    }

    /** No member sends join requests, and Atomix would add anyone who did. */
    @Override
    public void registerJoinHandler(Function<JoinRequest, CompletableFuture<JoinResponse>> handler) {
        super.registerJoinHandler(_ -> CompletableFuture.completedFuture(notAMember()));
    }

    private static JoinResponse notAMember() {
        return JoinResponse.builder().withStatus(RaftResponse.Status.ERROR)
                .withError(RaftError.Type.CONFIGURATION_ERROR).build();
    }

    @Override
    public void registerAppendHandler(Function<AppendRequest, CompletableFuture<AppendResponse>> handler) {
        super.registerAppendHandler(request -> fromLeader(request.term(), guard -> {
            if (!guard.raft().history().admits(request)) {
                return new CompletableFuture<>();
            }
            guard.election().heardLeaderOf(request.term());
            return guard.follower().onAppend(request);
        }));
    }

    @Override
    public void registerConfigureHandler(Function<ConfigureRequest, CompletableFuture<ConfigureResponse>> handler) {
        super.registerConfigureHandler(request -> fromLeader(request.term(), guard -> {
            // A member that pulls a snapshot gets no appends, but the list with each offer.
            guard.election().heardLeaderOf(request.term());
            return guard.follower().onConfigure(request);
        }));
    }

    @Override
    public void registerInstallHandler(Function<InstallRequest, CompletableFuture<InstallResponse>> handler) {
        super.registerInstallHandler(
                request -> fromLeader(request.term(),
                        guard -> guard.raft().history().compareWith(request.leader(), request.term()))
                        .thenCompose(_ -> fromLeader(request.term(), guard -> guard.follower().onInstall(request))));
    }

    @Override
    public void registerPollHandler(Function<PollRequest, CompletableFuture<PollResponse>> handler) {
        super.registerPollHandler(request -> onRaftThread(guard -> guard.election().onPoll(request)));
    }

    @Override
    public void registerVoteHandler(Function<VoteRequest, CompletableFuture<VoteResponse>> handler) {
        super.registerVoteHandler(request -> onRaftThread(guard -> guard.election().onVote(request)));
    }

    @Override
    public void registerTransferHandler(Function<TransferRequest, CompletableFuture<TransferResponse>> handler) {
        super.registerTransferHandler(request -> onRaftThread(guard -> guard.transfer().onTransfer(request)));
    }

    @Override
    public void registerCommandHandler(Function<CommandRequest, CompletableFuture<CommandResponse>> handler) {
        super.registerCommandHandler(request -> guards.thenCompose(
                guard -> guard.transfer().commandsMayPass().thenCompose(ended -> handler.apply(request))));
    }

    /** Completes when no leadership transfer is under way. */
    CompletableFuture<?> commandsMayPass() {
        return guards.join().transfer().commandsMayPass();
    }

    /** During shutdown a member neither writes nor responds; the leader notices when the connection closes. Nor
    * does it respond to a leader that its {@link CommittedHistory} ignores. */
    private <T> CompletableFuture<T> fromLeader(long term, Function<Guards, CompletableFuture<T>> action) {
        return onRaftThread(guard -> guard.raft().isEnding() || guard.raft().history().ignores(term)
                ? new CompletableFuture<>()
                : action.apply(guard));
    }

    private <T> CompletableFuture<T> onRaftThread(Function<Guards, CompletableFuture<T>> action) {
        return guards.thenCompose(guard -> CompletableFuture.completedFuture(guard)
                .thenComposeAsync(action, guard.raft().getThreadContext()));
    }
}
