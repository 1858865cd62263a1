package dev.roster.server.capacity;

import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.CommandResult.LeaseGranted;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.Txn;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A store whose writes the reserves admit. The parts of a large transaction are admitted as they are staged. */
public final class ReservingStore extends ForwardingStore {
    private final Reserve reserve;
    private final DiskReserve disk;
    private final SpaceCensus census;

    public ReservingStore(Store store, Reserve reserve, DiskReserve disk, SpaceCensus census) {
        super(store);
        this.reserve = reserve;
        this.disk = disk;
        this.census = census;
    }

    @Override
    public CompletableFuture<TxnResult> commit(Txn txn) {
        Runnable end;
        try {
            end = admit(txn);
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
    public void requireRoom(Txn txn) {
        admit(txn).run();
    }

    @Override
    public void previewRoom(List<Operation> operations) {
        disk.preview(operations);
        try {
            reserve.preview(operations);
        } catch (StateFullException e) {
            throw withCause(e);
        }
    }

    private Runnable admit(Txn txn) {
        disk.admit(txn);
        try {
            return reserve.admit(txn);
        } catch (StateFullException e) {
            throw withCause(e);
        }
    }

    private StateFullException withCause(StateFullException full) {
        return census.warning().flatMap(report -> AuditContext.caller().map(report::causeFor))
                .map(cause -> new StateFullException(full.limitBytes(), full.retryAfter(),
                        full.reason() + ". " + cause))
                .orElse(full);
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
            disk.admitLease();
            reserve.requireRoom(Tier.of(0, IncidentSteps.caller() != null), 0);
        } catch (StoreException e) {
            return CompletableFuture.failedFuture(e);
        }
        return grant.get();
    }
}
