package dev.roster.server.environment;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.TxnPart;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** A store that gives a namespace its record with its first {@link Content}, whichever way that comes. */
public final class EnvironmentGate extends ForwardingStore {
    private final Function<NamespaceName, Environment> firstRecord;

    /** @param firstRecord runs on the thread that writes */
    public EnvironmentGate(Store store, Function<NamespaceName, Environment> firstRecord) {
        super(store);
        this.firstRecord = firstRecord;
    }

    @Override
    public CompletableFuture<TxnResult> commit(Txn txn) {
        List<Operation> records = missingRecords(txn.then());
        if (records.isEmpty()) {
            return super.commit(txn);
        }
        Txn whole;
        try {
            whole = new Txn(txn.compares(), Stream.concat(txn.then().stream(), records.stream()).toList(),
                    txn.otherwise(), txn.leases());
        } catch (InvalidCommandException tooManyOperations) {
            return thenAdd(super.commit(txn), records);
        }
        return super.commit(whole).thenApply(result -> result.succeeded()
                ? new TxnResult(true, result.results().subList(0, txn.then().size()), result.revision())
                : result);
    }

    @Override
    public CompletableFuture<TxnResult> commit(CommitParts command) {
        List<Operation> records = missingRecords(view().read(KeyRange.prefix(command.parts()), Integer.MAX_VALUE)
                .keys().stream().<Operation>map(part -> TxnPart.read(part.value()).txn()).toList());
        return records.isEmpty() ? super.commit(command) : thenAdd(super.commit(command), records);
    }

    /** The write stands even if its record fails, which the leader then adds. */
    private CompletableFuture<TxnResult> thenAdd(CompletableFuture<TxnResult> write, List<Operation> records) {
        return write.thenCompose(result -> result.succeeded()
                ? super.commit(new Txn(List.of(), records, List.of())).handle((_, _) -> result)
                : write);
    }

    private List<Operation> missingRecords(List<Operation> operations) {
        Set<NamespaceName> names = new TreeSet<>();
        collect(operations, names);
        if (names.isEmpty()) {
            return List.of();
        }
        ReadView view = view();
        names.removeIf(name -> view.find(Environment.key(name)).isPresent());
        try {
            names.forEach(name -> requireWritable(Environment.key(name)));
        } catch (StoreUnavailableException upgradeInProgress) {
            return List.of();
        }
        return names.stream().<Operation>map(name -> firstRecord.apply(name).putIfAbsent()).toList();
    }

    private static void collect(List<Operation> operations, Set<NamespaceName> names) {
        for (Operation operation : operations) {
            if (operation instanceof PutKey put) {
                Content.namespaceOf(put.key()).ifPresent(names::add);
            } else if (operation instanceof Txn nested) {
                collect(nested.then(), names);
            }
        }
    }
}
