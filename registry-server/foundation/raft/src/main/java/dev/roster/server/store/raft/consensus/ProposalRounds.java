package dev.roster.server.store.raft.consensus;

import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.CommandRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Group commit at the leader. While entries are uncommitted, new proposals wait; at the commit they are appended together,
 * and share one message to each follower and one sync on each member. An idle leader appends at once.
 *
 * <p>Used by the Raft thread only.
 */
final class ProposalRounds {
    /** Atomix puts no more into one append, so waiting longer would save nothing. */
    private static final int MAX_WAITING_BYTES = 32 * 1024;

    private final DurableRaftContext raft;
    private final Supplier<CompletableFuture<?>> transfer;
    private final ArrayDeque<Proposal> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private boolean timerSet;

    private record Proposal(CommandRequest request, Runnable onRejection) {}

    /**
     * Creates the queue.
     *
     * @param transfer completes when no leadership transfer is under way
     */
    ProposalRounds(DurableRaftContext raft, Supplier<CompletableFuture<?>> transfer) {
        this.raft = raft;
        this.transfer = transfer;
        raft.onCommit(this::queueRound);
        raft.addRoleChangeListener(_ -> queueRound());
    }

    /**
     * Appends a batch now or with the next round.
     *
     * @param onRejection called, on any thread, if the batch may not have been applied
     */
    void propose(CommandRequest request, Runnable onRejection) {
        waiting.add(new Proposal(request, onRejection));
        waitingBytes += request.operation().value().length;
        if (!raft.isLeader() || raft.getCommitIndex() >= raft.memberLog().lastIndex()
                || waitingBytes >= MAX_WAITING_BYTES) {
            appendAll();
        } else if (!timerSet) {
            // After a lost append or response, it is the next append that gets the entries committed.
            timerSet = true;
            raft.getThreadContext().schedule(raft.getHeartbeatInterval(), () -> {
                timerSet = false;
                appendAll();
            });
        }
    }

    private void queueRound() {
        if (!waiting.isEmpty()) {
            raft.getThreadContext().execute(this::appendAll);
        }
    }

    private void appendAll() {
        CompletableFuture<?> ended = transfer.get();
        if (!ended.isDone()) {
            var _ = ended.thenRunAsync(this::appendAll, raft.getThreadContext());
            return;
        }
        waitingBytes = 0;
        while (!waiting.isEmpty()) {
            append(waiting.removeFirst());
        }
    }

    private void append(Proposal proposal) {
        if (!raft.isLeader() || raft.getState() != RaftContext.State.READY || raft.isEnding()) {
            proposal.onRejection().run();
            return;
        }
        var _ = raft.getRaftRole().onCommand(proposal.request()).whenComplete((response, error) -> {
            if (error != null || response.status() != RaftResponse.Status.OK) {
                proposal.onRejection().run();
            }
        });
    }
}
