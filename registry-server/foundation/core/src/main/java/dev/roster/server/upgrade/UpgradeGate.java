package dev.roster.server.upgrade;

import dev.roster.server.migration.Migrations;
import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.CommandResult.LeaseGranted;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.StoreException.UpgradeInProgressException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.TxnPart;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A store that rejects the writes which the agreed data version does not allow yet. */
public final class UpgradeGate extends ForwardingStore {
    private static final Duration RETRY = Duration.ofSeconds(1);

    public UpgradeGate(Store store) {
        super(store);
    }

    @Override
    public CompletableFuture<TxnResult> commit(Txn txn) {
        return ifAllowed(() -> hasNewFormat(txn), () -> super.commit(txn));
    }

    @Override
    public CompletableFuture<TxnResult> commit(CommitParts command) {
        return ifAllowed(() -> view().read(KeyRange.prefix(command.parts()), Integer.MAX_VALUE).keys().stream()
                .anyMatch(part -> hasNewFormat(TxnPart.read(part.value()).txn())), () -> super.commit(command));
    }

    @Override
    public CompletableFuture<LeaseGranted> grant(GrantLease command) {
        return ifAllowed(() -> false, () -> super.grant(command));
    }

    @Override
    public CompletableFuture<LeaseGranted> grantWithNext(GrantLease command) {
        return ifAllowed(() -> false, () -> super.grantWithNext(command));
    }

    @Override
    public void requireWritable(Key key) {
        requireAllowed(() -> Migrations.hasNewFormat(key));
    }

    private <T> CompletableFuture<T> ifAllowed(BooleanSupplier hasNewFormat, Supplier<CompletableFuture<T>> write) {
        try {
            requireAllowed(hasNewFormat);
        } catch (StoreException e) {
            return CompletableFuture.failedFuture(e);
        }
        return write.get();
    }

    private void requireAllowed(BooleanSupplier hasNewFormat) {
        DataVersion agreed = dataVersion();
        if (DataVersion.PREVIOUS.isAfter(agreed)) {
            throw new StoreUnavailableException(RETRY);
        }
        if (DataVersion.NEWEST.isAfter(agreed) && hasNewFormat.getAsBoolean()) {
            throw new UpgradeInProgressException();
        }
    }

    private static boolean hasNewFormat(Operation operation) {
        return switch (operation) {
            case PutKey put -> Migrations.hasNewFormat(put.key(), put.value());
            case UpdateKey update -> Migrations.hasNewFormat(update.key());
            case Txn txn -> Stream.concat(txn.then().stream(), txn.otherwise().stream())
                    .anyMatch(UpgradeGate::hasNewFormat);
            default -> false;
        };
    }
}
