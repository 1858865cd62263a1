package dev.roster.server.capacity;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The memory that a transaction would add to a view, whichever way it goes. Audit entries are left out. */
final class Demand {

    /** Further deletions earn no credit, which bounds the cost of a decision. */
    private static final int MAX_CREDITED_KEYS = 2000;

    final Map<Owner, Long> byOwner = new HashMap<>();
    final Map<Key, Long> byKey = new HashMap<>();
    private final ReadView view;
    private long total;
    private int credited;

    private Demand(ReadView view) {
        this.view = view;
    }

    static Demand of(Txn txn, ReadView view) {
        Demand demand = new Demand(view);
        demand.add(txn);
        return demand;
    }

    static Demand of(List<Operation> operations, ReadView view) {
        Demand demand = new Demand(view);
        operations.forEach(operation -> demand.add(operation, true));
        return demand;
    }

    /** Returns an upper bound that needs no reads. */
    static long atMost(Operation operation) {
        return switch (operation) {
            case PutKey put -> bytes(put.key(), put.value());
            case UpdateKey update -> bytes(update.key(), update.value());
            case Txn txn -> atMost(txn.then()) + atMost(txn.otherwise());
            case DeleteKeys _,ReadKeys _,QueryKeys _ -> 0;
        };
    }

    static long atMost(List<Operation> branch) {
        long bytes = 0;
        for (Operation operation : branch) {
            bytes += atMost(operation);
        }
        return bytes;
    }

    private static long bytes(Key key, @Nullable Value value) {
        return value == null ? 0 : (long) KeyValue.OWN_BYTES + key.size() + value.size();
    }

    long total() {
        return total;
    }

    /** A deletion earns credit only if it is certain to run together with all the puts. */
    private void add(Txn txn) {
        txn.then().forEach(operation -> add(operation, !writes(txn.otherwise())));
        txn.otherwise().forEach(operation -> add(operation, !writes(txn.then())));
    }

    private static boolean writes(List<Operation> branch) {
        return atMost(branch) > 0;
    }

    private void add(Operation operation, boolean certain) {
        switch (operation) {
            case PutKey put -> put(put.key(), put.value(), certain);
            case UpdateKey update -> put(update.key(), update.value(), certain);
            case DeleteKeys delete when certain -> view.scan(delete.range(), stored -> {
                count(stored.key(), Owner.of(stored), -stored.memoryBytes());
                return ++credited < MAX_CREDITED_KEYS;
            });
            case Txn nested -> {
                nested.then().forEach(inner -> add(inner, false));
                nested.otherwise().forEach(inner -> add(inner, false));
            }
            case DeleteKeys _,ReadKeys _,QueryKeys _ -> {
            }
        }
    }

    private void put(Key key, @Nullable Value value, boolean certain) {
        long bytes = bytes(key, value);
        if (bytes > 0) {
            count(key, Owner.of(key, bytes), bytes);
            view.find(key).ifPresent(stored -> count(key, Owner.of(stored),
                    -(certain ? stored.memoryBytes() : Math.min(bytes, stored.memoryBytes()))));
        }
    }

    private void count(Key key, Owner owner, long bytes) {
        if (!owner.equals(Owner.AUDIT_LOG)) {
            total += bytes;
            byKey.merge(key, bytes, Long::sum);
            owner.withNamespace().forEach(one -> byOwner.merge(one, bytes, Long::sum));
        }
    }
}
