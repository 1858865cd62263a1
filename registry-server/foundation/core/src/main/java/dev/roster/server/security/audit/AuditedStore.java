package dev.roster.server.security.audit;

import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.CommandResult.LeaseGranted;
import dev.roster.server.store.CommandResult.LeasesRevoked;
import dev.roster.server.store.CommandResult.Restored;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A store decorator that adds the audit entry of the current {@link AuditContext} to each writing transaction, so that
 * change and entry are stored atomically. A write without an audit context fails. Code that commits a transaction in
 * parts adds the entry through {@link dev.roster.server.security.AuditStamp}.
 */
public final class AuditedStore extends ForwardingStore {
    private final AuditWriter writer;

    public AuditedStore(Store store, AuditWriter writer) {
        super(store);
        this.writer = writer;
    }

    @Override
    public CompletableFuture<TxnResult> commit(Txn txn) {
        AuditContext.Act act = mayChange(txn) ? AuditContext.ofChange().orElse(null) : null;
        if (act == null) {
            return super.commit(txn);
        }
        Operation entry = writer.of(act);
        List<Operation> then = withEntry(txn.then(), entry);
        List<Operation> otherwise = withEntry(txn.otherwise(), entry);
        if (count(then) + count(otherwise) > Txn.MAX_OPERATIONS) {
            // The action is not marked as stored, so the code that began it adds the entry afterwards.
            return super.commit(txn);
        }
        return super.commit(new Txn(txn.compares(), then, otherwise, txn.leases())).thenApply(result -> {
            List<Operation> branch = result.succeeded() ? txn.then() : txn.otherwise();
            if (!mayChange(branch)) {
                return result;
            }
            act.markStored();
            return new TxnResult(result.succeeded(), result.results().subList(0, branch.size()), result.revision());
        });
    }

    @Override
    public CompletableFuture<TxnResult> commit(CommitParts command) {
        AuditContext.ofChange();
        return super.commit(command);
    }

    @Override
    public CompletableFuture<LeaseGranted> grant(GrantLease command) {
        AuditContext.ofChange();
        return super.grant(command);
    }

    @Override
    public CompletableFuture<LeaseGranted> grantWithNext(GrantLease command) {
        AuditContext.ofChange();
        return super.grantWithNext(command);
    }

    @Override
    public CompletableFuture<LeasesRevoked> revoke(RevokeLeases command) {
        AuditContext.ofChange();
        return super.revoke(command);
    }

    @Override
    public CompletableFuture<Restored> restore(Restore command) {
        AuditContext.ofChange();
        return super.restore(command);
    }

    /** One entry stands for all that a branch does, whichever way its nested transactions go. */
    private static List<Operation> withEntry(List<Operation> branch, Operation entry) {
        if (!mayChange(branch)) {
            return branch;
        }
        List<Operation> all = new ArrayList<>(branch.size() + 1);
        all.addAll(branch);
        all.add(entry);
        return all;
    }

    private static int count(List<Operation> branch) {
        int count = branch.size();
        for (Operation operation : branch) {
            if (operation instanceof Txn nested) {
                count += count(nested.then()) + count(nested.otherwise());
            }
        }
        return count;
    }

    private static boolean mayChange(List<Operation> branch) {
        for (Operation operation : branch) {
            if (mayChange(operation)) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayChange(Operation operation) {
        return switch (operation) {
            case PutKey _,UpdateKey _,DeleteKeys _ -> true;
            case Operation.ReadKeys _,Operation.QueryKeys _ -> false;
            case Txn txn -> mayChange(txn.then()) || mayChange(txn.otherwise());
        };
    }
}
