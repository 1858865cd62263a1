package dev.roster.server.tracing;

import dev.roster.server.config.NewVersion;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.MDC;

/** A store decorator that records the commits that write item versions. Every way of publishing passes through it. */
public final class TracedStore extends ForwardingStore {
    private final Commits commits;

    public TracedStore(Store store, Commits commits) {
        super(store);
        this.commits = commits;
    }

    @Override
    public CompletableFuture<TxnResult> commit(Txn txn) {
        for (Operation operation : txn.then()) {
            if (operation instanceof PutKey put && NewVersion.range().contains(put.key())) {
                return noted(() -> super.commit(txn));
            }
        }
        return super.commit(txn);
    }

    /** Always recorded, since the content of the parts shows only later, in the history. */
    @Override
    public CompletableFuture<TxnResult> commit(CommitParts command) {
        return noted(() -> super.commit(command));
    }

    private CompletableFuture<TxnResult> noted(Supplier<CompletableFuture<TxnResult>> commit) {
        String action = AuditContext.current().map(AuditContext.Act::action).orElse(null);
        String requestId = MDC.get("requestId");
        Instant start = commits.now();
        return commit.get().thenApply(result -> {
            if (result.succeeded()) {
                commits.add(
                        new Commits.Commit(result.revision().value(), start, commits.now(), action, requestId, null));
            }
            return result;
        });
    }
}
