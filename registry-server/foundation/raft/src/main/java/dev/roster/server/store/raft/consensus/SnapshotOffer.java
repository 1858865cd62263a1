package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.snapshot.SnapshotMessages;
import dev.roster.server.store.raft.snapshot.SnapshotMessages.Offer;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.roles.RaftRole;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The leader's side of a transfer: it repeats an {@link Offer} as the member's heartbeat until the member has installed a
 * snapshot. Atomix sees this as one long install request. Used by the Raft thread only.
 */
final class SnapshotOffer {

    private final DurableRaftContext raft;
    private final ClusterCommunicationService messages;
    private final RaftMemberContext state;
    private final MemberId member;
    private final Supplier<CompletableFuture<ConfigureResponse>> sendList;
    private final RaftRole leadership;
    private final CompletableFuture<InstallResponse> installed = new CompletableFuture<>();

    SnapshotOffer(DurableRaftContext raft, ClusterCommunicationService messages, RaftMemberContext state,
            Supplier<CompletableFuture<ConfigureResponse>> sendList) {
        this.raft = raft;
        this.messages = messages;
        this.state = state;
        this.member = state.getMember().memberId();
        this.sendList = sendList;
        this.leadership = raft.getRaftRole();
    }

    /** Starts offering. A failure costs the member nothing: it keeps its pieces for the next offer. */
    CompletableFuture<InstallResponse> start() {
        send();
        return installed;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isCurrent() {
        return raft.getRaftRole() == leadership && raft.getCluster().getMemberState(member) == state;
    }

    private void send() {
        if (!isCurrent()) {
            return;
        }
        long list = raft.getCluster().getConfiguration().index();
        // Not the commit index: a new leader may be unable to raise that until this member has caught up.
        long newest = raft.configuration().listFor(member).index() == list ? raft.memberLog().lastIndex() : list - 1;
        Offer offer = new Offer(raft.getTerm(), raft.localMemberId(), raft.memberLog().firstIndex() - 1, newest,
                Math.max(raft.getCommitIndex(), raft.snapshots().boundary().index()));
        var _ = sendList.get().thenCompose(listed -> listed.status() == RaftResponse.Status.OK
                ? messages.send(SnapshotMessages.OFFER, offer, Offer::encode, SnapshotMessages::decodeProgress, member,
                        SnapshotMessages.TIMEOUT)
                : CompletableFuture.completedFuture(SnapshotMessages.REJECTED))
                .whenCompleteAsync((progress, error) -> {
                    if (error != null) {
                        installed.completeExceptionally(error);
                    } else if (isCurrent()) {
                        onResponse(progress);
                    }
                }, raft.getThreadContext());
    }

    private void onResponse(long progress) {
        if (progress == SnapshotMessages.INSTALLED) {
            installed.complete(InstallResponse.builder().withStatus(RaftResponse.Status.OK).build());
        } else if (progress == SnapshotMessages.REJECTED) {
            // Only the response to an append carries the member's term.
            state.setSnapshotIndex(ReplicationGuard.NEEDS_NO_SNAPSHOT);
            installed.completeExceptionally(new IllegalStateException(member + " rejected a snapshot"));
        } else {
            // A leader that needs this member for its majority would otherwise step down.
            state.setResponseTime(System.currentTimeMillis());
            state.resetFailureCount();
            // StallWatch reads the offset. Without an index, Atomix does not use it for its next request.
            state.setNextSnapshotIndex(0);
            state.setNextSnapshotOffset((int) progress);
            raft.getThreadContext().schedule(raft.getHeartbeatInterval(), this::send);
        }
    }
}
