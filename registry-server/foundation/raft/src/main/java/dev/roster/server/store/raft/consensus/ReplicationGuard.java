package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.PrivateField;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.roles.LeaderRole;
import io.atomix.protocols.raft.roles.RaftRole;
import io.atomix.protocols.raft.storage.system.Configuration;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends a leader's requests, and corrects what the leader remembers of a member before Atomix 3.1.12 sees the response.
 *
 * <ul>
 * <li>A response to an earlier leadership is dropped. Atomix would count it against the requests under way in the present one,
 * get -1, and never send that member anything again.
 * <li>The entries of a failed append are sent again. Atomix commits only on a response to entries, so that one lost response
 * can keep a new leader from ever committing.
 * <li>A snapshot is sent only to a member whose next entry is no longer in the log. Atomix sends it to every member that is
 * behind the snapshot, and never sends the same one twice to a member that has lost it.
 * <li>A piece of a snapshot is sent again when it fails. Atomix starts over with the first piece.
 * <li>An unreachable member is tried once in a heartbeat interval. Atomix backs off for up to a minute.
 * <li>One heartbeat is sent in an interval. Atomix repeats it until a quorum has responded to one from a later
 * millisecond than its timer's, which takes two or three.
 * </ul>
 *
 * <p>Used by the Raft thread only.
 */
final class ReplicationGuard {

    /** As the index of the snapshot that a member has, this keeps Atomix from sending any. */
    static final long NEEDS_NO_SNAPSHOT = Long.MAX_VALUE;

    /** Atomix adds one. At 3 it checks whether the leader still has a majority, and from 5 on it backs off. */
    private static final int FAILURES = 2;

    private static final int ATTEMPTS_FOR_A_PIECE = 3;
    private static final PrivateField APPENDER = new PrivateField(LeaderRole.class, "appender");
    private static final PrivateField ROUNDS = new PrivateField(APPENDER.type(), "heartbeatFutures");
    private static final Method APPEND_ENTRIES = appendEntriesMethod();

    private final DurableRaftContext raft;
    private final RaftServerProtocol wire;
    private final ClusterCommunicationService messages;

    ReplicationGuard(DurableRaftContext raft, RaftServerProtocol wire, ClusterCommunicationService messages) {
        this.raft = raft;
        this.wire = wire;
        this.messages = messages;
    }

    CompletableFuture<AppendResponse> append(MemberId member, AppendRequest request) {
        RaftMemberContext state = raft.getCluster().getMemberState(member);
        if (state == null) {
            return removed();
        }
        raft.notices().sent(member, request);
        long snapshotSent = state.getSnapshotIndex();
        long acknowledged = state.getMatchIndex();
        List<?> rounds = raft.getRaftRole() instanceof LeaderRole leader
                ? (List<?>) ROUNDS.get(APPENDER.get(leader))
                : List.of();
        Object round = rounds.isEmpty() ? null : rounds.getLast();
        return exchange(state, () -> wire.append(member, request), response -> {
            if (!response.succeeded() && response.term() == request.term() && response.lastLogIndex() < acknowledged) {
                LostEntries.tell(messages, member, request.term(), acknowledged);
            }
            if (response.succeeded()) {
                // Nothing depends on the timer's round. One that confirms the leadership for a caller is left alone.
                if (round instanceof CompletableFuture<?> future && future.getNumberOfDependents() == 0) {
                    rounds.removeIf(round::equals);
                }
                raft.peers().noteCounts(member,
                        response.lastLogIndex() > 0 || request.prevLogIndex() + request.entries().size() == 0);
                state.setSnapshotIndex(NEEDS_NO_SNAPSHOT);
            } else if (state.getSnapshotIndex() == snapshotSent) {
                // Otherwise the rejection is older than a snapshot that has been sent since.
                rejected(state, response.lastLogIndex());
            }
        }, () -> {
            if (state.getLogReader().getNextIndex() > request.prevLogIndex() + 1) {
                state.getLogReader().reset(request.prevLogIndex() + 1);
            }
        });
    }

    /** Sends a member its next entries now, unless too many are in flight. Atomix does that only for voters. */
    static void push(DurableRaftContext raft, RaftMemberContext member) {
        if (raft.getRaftRole() instanceof LeaderRole leader && member.canAppend() && member.getLogReader().hasNext()) {
            try {
                APPEND_ENTRIES.invoke(APPENDER.get(leader), member);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot send entries to " + member.getMember().memberId(), e);
            }
        }
    }

    private static Method appendEntriesMethod() {
        try {
            Method method = APPENDER.type().getDeclaredMethod("appendEntries", RaftMemberContext.class);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("this is not Atomix 3.1.12", e);
        }
    }

    private void rejected(RaftMemberContext state, long lastLogIndex) {
        // The term of the entry before the first is unknown here, so the member cannot check that the first connects.
        long first = raft.memberLog().firstIndex();
        state.setSnapshotIndex(first > 1 && lastLogIndex < first ? 0 : NEEDS_NO_SNAPSHOT);
        if (lastLogIndex == 0) {
            // It may have lost its data, and the list of members with it.
            state.setConfigTerm(0);
        }
    }

    CompletableFuture<ConfigureResponse> configure(MemberId member) {
        RaftMemberContext state = raft.getCluster().getMemberState(member);
        return state == null ? removed() : exchange(state, () -> sendList(member), response -> {
            // This is the first request of a leadership. Whether a snapshot is needed shows when an append is rejected.
            if (state.getLogReader().getCurrentEntry() != null) {
                state.setSnapshotIndex(NEEDS_NO_SNAPSHOT);
            }
        }, () -> {});
    }

    private CompletableFuture<ConfigureResponse> sendList(MemberId member) {
        Configuration list = raft.configuration().listFor(member);
        return wire.configure(member, ConfigureRequest.builder().withTerm(raft.getTerm())
                .withLeader(raft.localMemberId()).withIndex(list.index()).withTime(list.time())
                .withMembers(new ArrayList<>(list.members())).build());
    }

    CompletableFuture<InstallResponse> install(MemberId member, InstallRequest request) {
        RaftMemberContext state = raft.getCluster().getMemberState(member);
        if (state == null) {
            return removed();
        }
        if (raft.snapshots().head() != null) {
            var offer = new SnapshotOffer(raft, messages, state, () -> sendList(member));
            return exchange(state, offer::start, response -> {}, () -> {});
        }
        Supplier<CompletableFuture<InstallResponse>> piece = () -> sendPiece(member, request, ATTEMPTS_FOR_A_PIECE);
        // A snapshot does not hold the list of members, but may stand for entries that have changed it.
        return exchange(state,
                request.chunkOffset() > 0 ? piece : () -> sendList(member).thenCompose(sent -> piece.get()),
                response -> {}, () -> {});
    }

    private CompletableFuture<InstallResponse> sendPiece(MemberId member, InstallRequest request, int attempts) {
        CompletableFuture<InstallResponse> response = wire.install(member, request);
        return attempts == 1
                ? response
                : response.exceptionallyCompose(error -> sendPiece(member, request, attempts - 1));
    }

    /** Never completes, which ends the exchange with a member that is no longer on the list. */
    private static <R> CompletableFuture<R> removed() {
        return new CompletableFuture<>();
    }

    @SuppressWarnings("ReferenceEquality")
    private <R extends RaftResponse> CompletableFuture<R> exchange(RaftMemberContext state,
            Supplier<CompletableFuture<R>> send, Consumer<R> onResponse, Runnable onFailure) {
        RaftRole leadership = raft.getRaftRole();
        CompletableFuture<R> forAtomix = new CompletableFuture<>();
        var _ = send.get().whenCompleteAsync((response, error) -> {
            Runnable deliver = () -> {
                if (raft.getRaftRole() != leadership) {
                    return;
                }
                if (error == null && response.status() == RaftResponse.Status.OK) {
                    onResponse.accept(response);
                } else {
                    onFailure.run();
                    state.resetFailureCount();
                    // A read replica stays below 3, so that its failures never make the leader step down.
                    int failures = state.getMember().getType() == ActiveConfiguration.REPLICA ? 1 : FAILURES;
                    for (int i = 0; i < failures; i++) {
                        state.incrementFailureCount();
                    }
                }
                if (error == null) {
                    forAtomix.complete(response);
                } else {
                    forAtomix.completeExceptionally(error);
                }
            };
            if ((error != null || response.status() != RaftResponse.Status.OK) && state.getFailureCount() > 0) {
                // Atomix sends no other request of this kind meanwhile.
                raft.getThreadContext().schedule(raft.getHeartbeatInterval(), deliver);
            } else {
                deliver.run();
            }
        }, raft.getThreadContext());
        return forAtomix;
    }
}
