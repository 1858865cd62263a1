package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.MemberStartException;
import io.atomix.protocols.raft.impl.RaftServiceManager;
import io.atomix.protocols.raft.storage.log.entry.QueryEntry;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;
import io.atomix.utils.concurrent.ThreadContext;
import io.atomix.utils.concurrent.ThreadContextFactory;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Counts an entry as applied only if the state has all entries before it. When Atomix 3.1.12 cannot open or read a snapshot,
 * it counts the snapshot as installed, and applies the following entries to the old state.
 */
final class ApplyGuard extends RaftServiceManager {

    private final DurableRaftContext raft;
    private final AppliedIndex state;
    private final FatalHandler fatal;

    ApplyGuard(DurableRaftContext raft, ThreadContext applier, ThreadContextFactory threads, AppliedIndex state,
            FatalHandler fatal) {
        super(raft, applier, threads);
        this.raft = raft;
        this.state = state;
        this.fatal = fatal;
    }

    /** Atomix counts the entry as applied when the future completes in any way, so that of a wrong one never does. */
    @Override
    public <T> CompletableFuture<T> apply(Indexed<? extends RaftLogEntry> entry) {
        CompletableFuture<T> applied = super.apply(entry);
        if (entry.type() == QueryEntry.class) {
            return applied;
        }
        return applied.handle((_, error) -> counts(entry.index(), entry.entry(), error))
                .thenCompose(counts -> counts ? applied : new CompletableFuture<>());
    }

    private boolean counts(long index, RaftLogEntry entry, @Nullable Throwable error) {
        if (raft.snapshots().isToBeInstalled(index)) {
            // The entry may have been skipped. The first one after the snapshot installs that.
            return true;
        }
        if (state.advanceTo(index)) {
            raft.history().applied(index, entry);
            return true;
        }
        fatal.fatal(
                "The snapshot before log entry " + index + " could not be installed: the state has the entries up to "
                        + state.last() + " only. " + MemberStartException.CHECK_THE_DISK,
                error != null ? error : new IllegalStateException("the cause is logged above"));
        return false;
    }
}
