package dev.roster.server.store.raft.consensus;

import io.atomix.protocols.raft.RaftError;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.protocol.TransferRequest;
import io.atomix.protocols.raft.protocol.TransferResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a leader step down for a successor only when that has the whole log (Raft dissertation §3.10). Atomix 3.1.12 steps down
 * when a majority has it; a successor that is one entry behind then loses the election, and there is no leader until a timeout.
 *
 * <p>Used by the Raft thread, but for {@link #commandsMayPass}.
 */
final class LeadershipTransfer {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

    private final RaftContext raft;
    private volatile CompletableFuture<?> ended = CompletableFuture.completedFuture(null);

    LeadershipTransfer(RaftContext raft) {
        this.raft = raft;
    }

    /** Completes when no transfer is under way. Commands wait for it, so that the successor can catch up. */
    CompletableFuture<?> commandsMayPass() {
        return ended;
    }

    /** Steps down if the member that asks catches up within an election timeout, and stays the leader otherwise. */
    CompletableFuture<TransferResponse> onTransfer(TransferRequest request) {
        CompletableFuture<TransferResponse> response = new CompletableFuture<>();
        if (ended.isDone()) {
            ended = response;
            check(request, raft.getElectionTimeout().dividedBy(CHECK_INTERVAL), response);
        } else {
            response.complete(refusal());
        }
        return response;
    }

    private void check(TransferRequest request, long checksLeft, CompletableFuture<TransferResponse> response) {
        RaftMemberContext successor = raft.getCluster().getMemberState(request.member());
        long last = raft.getLogWriter().getLastIndex();
        if (raft.getRole() != RaftServer.Role.LEADER || successor == null || checksLeft == 0) {
            response.complete(refusal());
        } else if (successor.getMatchIndex() == last && raft.getCommitIndex() == last) {
            var _ = raft.getRaftRole().onTransfer(request)
                    .whenComplete((steppedDown, error) -> response.complete(error == null ? steppedDown : refusal()));
        } else {
            raft.getThreadContext().schedule(CHECK_INTERVAL, () -> check(request, checksLeft - 1, response));
        }
    }

    private static TransferResponse refusal() {
        return TransferResponse.builder().withStatus(RaftResponse.Status.ERROR)
                .withError(RaftError.Type.ILLEGAL_MEMBER_STATE).build();
    }
}
