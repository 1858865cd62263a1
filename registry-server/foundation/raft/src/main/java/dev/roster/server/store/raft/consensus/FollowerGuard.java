package dev.roster.server.store.raft.consensus;

import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a leader's requests, adding the checks that Atomix 3.1.12 omits.
 *
 * <ul>
 * <li>Entries and the list of members are acknowledged only when they are synced (Raft §5.3).
 * <li>Entries are accepted only if they connect to the log; see {@link AppendAdmission}.
 * <li>Acknowledgements of a member that has lost its data do not count; see {@code NonVotingRecovery}.
 * <li>A leader or candidate steps down before it handles a request of a later term (Raft §5.1). Atomix adopts the term and goes
 * on leading in it. A request of an earlier term changes nothing; Atomix takes its list, and resets the election timer.
 * <li>A snapshot is put together from the pieces of one leader, and replaces a log that does not lead up to it (Raft §7).
 * </ul>
 *
 * <p>Used by the Raft thread only. It calls the role in the task in which it checks, so that nothing changes in between.
 */
public final class FollowerGuard {

    private static final Logger LOG = LoggerFactory.getLogger(FollowerGuard.class);

    private final DurableRaftContext raft;
    private final boolean replica;

    /** The term of the last piece of a snapshot that was stored, 0 if storing it failed. */
    private long termOfPieces;

    FollowerGuard(DurableRaftContext raft, boolean replica) {
        this.replica = replica;
        this.raft = raft;
    }

    CompletableFuture<AppendResponse> onAppend(AppendRequest request) {
        if (request.term() < raft.getTerm()) {
            return rejected();
        }
        raft.adoptTerm(request.term());
        raft.peers().noteLeaderCommitIndex(request.commitIndex());
        return switch (AppendAdmission.of(request.prevLogIndex(), request.prevLogTerm(), raft.memberLog().firstIndex(),
                Math.max(raft.getCommitIndex(), raft.snapshots().boundary().index()))) {
            case AS_IT_IS -> append(request);
            case WITHOUT_PREVIOUS_TERM -> append(AppendRequest.builder().withTerm(request.term())
                    .withLeader(request.leader()).withPrevLogIndex(request.prevLogIndex()).withPrevLogTerm(0)
                    .withEntries(request.entries()).withCommitIndex(request.commitIndex()).build());
            case REFUSED -> {
                LOG.debug("Rejected entries after {} of term {}, which don't join this log", request.prevLogIndex(),
                        request.prevLogTerm());
                yield rejected();
            }
        };
    }

    private CompletableFuture<AppendResponse> rejected() {
        return CompletableFuture.completedFuture(response(raft.getTerm(), false, raft.getLogWriter().getLastIndex()));
    }

    /** Syncs in a task of its own, so that appends that are waiting share the sync. */
    private CompletableFuture<AppendResponse> append(AppendRequest request) {
        CompletableFuture<AppendResponse> appended;
        try {
            appended = appendAll(request);
        } finally {
            raft.configuration().useAppendedList();
        }
        return appended.thenApplyAsync(response -> {
            if (!response.succeeded()) {
                return response;
            }
            raft.logGuard().sync();
            raft.notices().commitNoticed();
            raft.regainVote(request);
            // The leader keeps sending, but does not count this member toward a majority.
            return raft.abstention().isOn() ? response(response.term(), true, 0) : response;
        }, raft.getThreadContext());
    }

    /** Without a vote, Atomix stops at the committed entry, and the leader notices only when its next append fails. */
    private CompletableFuture<AppendResponse> appendAll(AppendRequest request) {
        return raft.getRaftRole().onAppend(request).thenCompose(response -> {
            List<RaftLogEntry> entries = request.entries();
            int taken = (int) (response.lastLogIndex() - request.prevLogIndex());
            if (!replica || !response.succeeded() || taken == entries.size()) {
                return CompletableFuture.completedFuture(response);
            }
            return raft.getRaftRole().onAppend(AppendRequest.builder().withTerm(request.term())
                    .withLeader(request.leader()).withPrevLogIndex(response.lastLogIndex())
                    .withPrevLogTerm(entries.get(taken - 1).term()).withEntries(entries.subList(taken, entries.size()))
                    .withCommitIndex(request.commitIndex()).build());
        });
    }

    private static AppendResponse response(long term, boolean succeeded, long lastLogIndex) {
        return AppendResponse.builder().withStatus(RaftResponse.Status.OK).withTerm(term).withSucceeded(succeeded)
                .withLastLogIndex(lastLogIndex).build();
    }

    CompletableFuture<ConfigureResponse> onConfigure(ConfigureRequest request) {
        if (request.term() < raft.getTerm() || raft.getCluster().getConfiguration() == null
                || isForANamesake(request)) {
            return CompletableFuture.completedFuture(ConfigureResponse.builder().withStatus(RaftResponse.Status.ERROR)
                    .withError(RaftError.Type.ILLEGAL_MEMBER_STATE).build());
        }
        raft.adoptTerm(request.term());
        raft.remember(() -> {
            if (hasLostItsDataAsAVoter(request)) {
                raft.abstention().begin();
            }
            raft.configuration().received(request);
        });
        return raft.remembered(() -> raft.getRaftRole().onConfigure(request));
    }

    /** A name may be given to a learner after a replica was dropped, or the reverse. Neither takes the other's role. */
    private boolean isForANamesake(ConfigureRequest request) {
        RaftMember.Type listed = ActiveConfiguration.typeOf(raft.localMemberId(), request.members());
        return listed != null && replica != (listed == ActiveConfiguration.REPLICA);
    }

    /**
     * A learner is promoted only when it has entries, so one that has none was told by an outdated member that it is a
     * learner. As one of two voters it must not abstain, and need not: the other has every committed entry.
     */
    private boolean hasLostItsDataAsAVoter(ConfigureRequest request) {
        return !raft.hasData() && !raft.configuration().isVoter(raft.localMemberId())
                && ActiveConfiguration.typeOf(raft.localMemberId(), request.members()) == RaftMember.Type.ACTIVE
                && request.members().stream().filter(member -> member.getType() == RaftMember.Type.ACTIVE).count() > 2;
    }

    CompletableFuture<InstallResponse> onInstall(InstallRequest request) {
        if (request.term() < raft.getTerm()) {
            return CompletableFuture.completedFuture(InstallResponse.builder().withStatus(RaftResponse.Status.ERROR)
                    .withError(RaftError.Type.ILLEGAL_MEMBER_STATE).build());
        }
        raft.adoptTerm(request.term());
        raft.peers().noteSnapshotPiece();
        if (request.term() != termOfPieces) {
            dropPieces(raft, request.leader());
        }
        termOfPieces = 0;
        CompletableFuture<InstallResponse> response = raft.getRaftRole().onInstall(request);
        termOfPieces = request.term();
        if (request.complete()) {
            raft.beginLogBehindSnapshot();
        }
        return response;
    }

    /** Atomix drops them when it gets a piece of another snapshot, and rejects that piece unless it is the first. */
    public static void dropPieces(DurableRaftContext raft, MemberId leader) {
        var _ = raft.getRaftRole().onInstall(InstallRequest.builder().withTerm(raft.getTerm())
                .withLeader(leader).withIndex(Long.MAX_VALUE).withTimestamp(1)
                .withVersion(1).withOffset(1).withData(new byte[0]).build());
    }
}
