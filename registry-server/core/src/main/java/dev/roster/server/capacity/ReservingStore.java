package dev.roster.server.capacity;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.CommandResult.LeaseGranted;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Txn;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A store whose writes the {@link Reserve} admits. The parts of a large transaction are admitted as they are staged. */
public final class ReservingStore extends ForwardingStore {
    private final Reserve reserve;

    public ReservingStore(Store store, Reserve reserve) {
        super(store);
        this.reserve = reserve;
    }

    @Override
    public CompletableFuture<TxnResult> commit(Txn txn) {
        Runnable end;
        try {
            end = reserve.admit(txn);
        } catch (StoreException e) {
            return CompletableFuture.failedFuture(e);
        }
        try {
            CompletableFuture<TxnResult> result = super.commit(txn);
            var _ = result.whenComplete((_, _) -> end.run());
            return result;
        } catch (RuntimeException e) {
            end.run();
            throw e;
        }
    }

    @Override
    public CompletableFuture<LeaseGranted> grant(GrantLease command) {
        return ifThereIsRoom(() -> super.grant(command));
    }

    @Override
    public CompletableFuture<LeaseGranted> grantWithNext(GrantLease command) {
        return ifThereIsRoom(() -> super.grantWithNext(command));
    }

    private CompletableFuture<LeaseGranted> ifThereIsRoom(Supplier<CompletableFuture<LeaseGranted>> grant) {
        try {
            reserve.requireRoom(Tier.of(0, IncidentSteps.caller() != null), 0);
        } catch (StoreException e) {
            return CompletableFuture.failedFuture(e);
        }
        return grant.get();
    }
}
