package dev.roster.server.protocol.etcd.v3.keys;

import dev.roster.server.protocol.etcd.v3.EtcdException;
import dev.roster.server.protocol.etcd.v3.Statuses;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Txn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The keys that some operations may put and delete. The store rejects a key written twice by the operations that run.
 * etcd rejects it in any branch, so that an invalid transaction fails regardless of its compares.
 */
final class WriteSet {
    private final NavigableSet<Key> puts = new TreeSet<>();
    private final List<KeyRange> deletions = new ArrayList<>();

    private WriteSet() {}

    /** Rejects a transaction that could put a key twice, or both put and delete it. Deletions may overlap. */
    static void check(Txn txn) {
        new WriteSet().include(txn);
    }

    private void include(Operation operation) {
        switch (operation) {
            case PutKey put -> puts.add(put.key());
            case UpdateKey update -> puts.add(update.key());
            case DeleteKeys deletion -> deletions.add(deletion.range());
            case Txn txn -> {
                // Only one of them runs, so they may write the same.
                addAll(ofBranch(txn.then()));
                addAll(ofBranch(txn.otherwise()));
            }
            case QueryKeys _,ReadKeys _ -> {
            }
        }
    }

    private static WriteSet ofBranch(List<Operation> branch) {
        WriteSet before = new WriteSet();
        for (Operation operation : branch) {
            WriteSet next = new WriteSet();
            next.include(operation);
            if (!Collections.disjoint(before.puts, next.puts) || before.deletesPutOf(next)
                    || next.deletesPutOf(before)) {
                throw new EtcdException(Statuses.DUPLICATE_KEY);
            }
            before.addAll(next);
        }
        return before;
    }

    private boolean deletesPutOf(WriteSet other) {
        for (KeyRange range : deletions) {
            Key first = other.puts.ceiling(range.from());
            if (first != null && range.contains(first)) {
                return true;
            }
        }
        return false;
    }

    private void addAll(WriteSet other) {
        puts.addAll(other.puts);
        deletions.addAll(other.deletions);
    }
}
