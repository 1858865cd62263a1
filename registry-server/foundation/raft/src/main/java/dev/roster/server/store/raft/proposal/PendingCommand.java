package dev.roster.server.store.raft.proposal;

import dev.roster.server.store.Command;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A command that waits, or a barrier when there is no command. */
final class PendingCommand {

    final @Nullable Command command;
    final int weight;
    final long since;
    final Executor completesOn;
    final CompletableFuture<CommandResult> result = new CompletableFuture<>();
    final CompletableFuture<Void> barrier = new CompletableFuture<>();

    PendingCommand(@Nullable Command command, int weight, long since, Executor completesOn) {
        this.command = command;
        this.weight = weight;
        this.since = since;
        this.completesOn = completesOn;
    }

    void fail(StoreException reason) {
        result.completeExceptionally(reason);
        // A barrier changes nothing, so its outcome is never unknown.
        barrier.completeExceptionally(
                reason instanceof OutcomeUnknownException
                        ? new StoreUnavailableException(Proposer.RETRY_AFTER)
                        : reason);
    }
}
