package dev.roster.server.store.state;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.OperationResult;
import dev.roster.server.store.OperationResult.KeyPut;
import dev.roster.server.store.OperationResult.KeysDeleted;
import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.KeyNotFoundException;
import dev.roster.server.store.StoreException.LeaseExistsException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.StoreException.RevisionAheadException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.TxnLeases;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Executes a transaction in two steps. {@link #plan} evaluates the compares, nested ones too, against the prior state
 * and does all validation. {@link #carryOut} then writes and cannot fail.
 */
final class TxnRun {
    private final Contents contents;
    private final List<Key> puts = new ArrayList<>();
    private final List<KeyRange> deletes = new ArrayList<>();
    private TxnLeases leases = TxnLeases.NONE;

    private TxnRun(Contents contents) {
        this.contents = contents;
    }

    /**
     * Executes a transaction.
     *
     * @throws InvalidCommandException if the operations that would run write a key more than once
     * @throws LeaseNotFoundException if one of them names a lease that does not exist
     * @throws LeaseExistsException if it grants a lease that exists
     * @throws KeyNotFoundException if one of them keeps the value or lease of a key that does not exist
     * @throws RevisionAheadException if one of them looks at a revision that is not there yet
     * @throws RevisionCompactedException if one of them looks at a revision that is no longer kept
     */
    static TxnResult run(Contents contents, Txn txn) {
        TxnRun run = new TxnRun(contents);
        Branch branch = run.plan(txn);
        run.checkKeysWrittenOnce();
        RevisionWriter writer = new RevisionWriter(contents);
        GrantLease grant = run.leases.grant();
        if (grant != null) {
            // The last step that can fail, and the first that writes.
            writer.grant(grant);
        }
        List<OperationResult> results = run.carryOut(branch, writer);
        run.leases.released().forEach(lease -> run.release(lease, writer));
        return new TxnResult(branch.holds, results, writer.publish());
    }

    /**
     * Executes the parts as one atomic transaction, and deletes them.
     *
     * @param parts none has operations for failed compares
     * @param staged the range of the staged parts; no part may write there
     */
    static TxnResult runParts(Contents contents, List<Txn> parts, KeyRange staged) {
        TxnRun run = new TxnRun(contents);
        List<Branch> branches = parts.stream().map(run::plan).toList();
        boolean holds = branches.stream().allMatch(Branch::holds);
        run.deletes.add(staged);
        run.checkKeysWrittenOnce();
        RevisionWriter writer = new RevisionWriter(contents);
        if (holds) {
            branches.forEach(branch -> run.carryOut(branch, writer));
        }
        run.delete(new DeleteKeys(staged, false), writer);
        return new TxnResult(holds, List.of(), writer.publish());
    }

    /** The chosen branch of a transaction, with the branches of its nested transactions in order. */
    private record Branch(boolean holds, List<Operation> operations, List<Branch> nested) {}

    private Branch plan(Txn txn) {
        boolean holds = CompareCheck.allHold(contents.keys, txn.compares(), Long.MAX_VALUE);
        if (holds && !txn.leases().isEmpty()) {
            leases = txn.leases();
        }
        List<Operation> operations = holds ? txn.then() : txn.otherwise();
        List<Branch> nested = List.of();
        for (Operation operation : operations) {
            switch (operation) {
                case PutKey put -> planPut(put.key(), put.lease());
                case UpdateKey update -> planUpdate(update);
                case DeleteKeys delete -> deletes.add(delete.range());
                case ReadKeys _ -> {
                }
                case QueryKeys query -> planQuery(query);
                case Txn inner -> {
                    nested = nested.isEmpty() ? new ArrayList<>() : nested;
                    nested.add(plan(inner));
                }
            }
        }
        return new Branch(holds, operations, nested);
    }

    private void planPut(Key key, LeaseId lease) {
        GrantLease grant = leases.grant();
        if (!lease.isNone() && contents.leases.find(lease) == null && (grant == null || !grant.id().equals(lease))) {
            throw new LeaseNotFoundException(lease);
        }
        if (leases.released().contains(lease)) {
            throw writtenTwice(key);
        }
        puts.add(key);
    }

    private void release(LeaseId lease, RevisionWriter writer) {
        LeaseTable.Holding holding = contents.leases.find(lease);
        if (holding != null && holding.instances() == 0) {
            writer.revoke(holding);
        }
    }

    /** The kept value or lease is the one from before the transaction: no other operation writes the key. */
    private void planUpdate(UpdateKey update) {
        KeyValue kept = present(update.key());
        if (kept == null) {
            throw new KeyNotFoundException(update.key());
        }
        LeaseId lease = update.lease();
        if (lease == null && leases.released().contains(kept.lease())) {
            throw writtenTwice(update.key());
        }
        planPut(update.key(), lease == null ? LeaseId.NONE : lease);
    }

    private void planQuery(QueryKeys query) {
        Revision at = query.at();
        if (at != null) {
            if (at.isAfter(contents.revision())) {
                throw new RevisionAheadException(contents.revision());
            }
            contents.checkKept(at);
        }
    }

    private @Nullable KeyValue present(Key key) {
        KeyChain chain = contents.keys.find(key);
        return chain == null ? null : chain.newest().current;
    }

    private void checkKeysWrittenOnce() {
        if (puts.isEmpty() || puts.size() + deletes.size() == 1) {
            return;
        }
        TreeSet<Key> written = new TreeSet<>();
        for (Key key : puts) {
            if (!written.add(key)) {
                throw writtenTwice(key);
            }
        }
        for (KeyRange range : deletes) {
            Key key = written.ceiling(range.from());
            if (key != null && range.contains(key)) {
                throw writtenTwice(key);
            }
        }
    }

    private static InvalidCommandException writtenTwice(Key key) {
        return new InvalidCommandException("key", key, "a key that no other operation of the transaction writes");
    }

    private List<OperationResult> carryOut(Branch branch, RevisionWriter writer) {
        List<OperationResult> results = new ArrayList<>(branch.operations.size());
        int nested = 0;
        for (Operation operation : branch.operations) {
            results.add(switch (operation) {
                case PutKey put -> put(put, writer);
                case UpdateKey update -> update(update, writer);
                case DeleteKeys delete -> delete(delete, writer);
                case ReadKeys read -> RevisionView.read(contents.keys, read.range(), read.limit(), Long.MAX_VALUE);
                case QueryKeys query -> query(query);
                case Txn _ -> {
                    Branch inner = branch.nested.get(nested++);
                    List<OperationResult> innerResults = carryOut(inner, writer);
                    yield new TxnResult(inner.holds, innerResults, writer.reached());
                }
            });
        }
        return results;
    }

    private static KeyPut put(PutKey put, RevisionWriter writer) {
        KeyValue before = writer.put(put.key(), put.value(), put.lease());
        return new KeyPut(put.withPrevious() ? before : null);
    }

    private KeyPut update(UpdateKey update, RevisionWriter writer) {
        KeyValue kept = present(update.key());
        if (kept == null) {
            throw new IllegalStateException("the plan found a key that is not there: " + update.key());
        }
        Value value = update.value() == null ? kept.value() : update.value();
        LeaseId lease = update.lease() == null ? kept.lease() : update.lease();
        writer.put(update.key(), value, lease);
        return new KeyPut(update.withPrevious() ? kept : null);
    }

    /** Changes of the transaction itself count as later than any revision that it may name. */
    private KeysFound query(QueryKeys query) {
        Revision at = query.at();
        return QueryRun.run(contents.keys, query.query(), at == null ? Long.MAX_VALUE : at.value());
    }

    private KeysDeleted delete(DeleteKeys delete, RevisionWriter writer) {
        List<KeyValue> previous = new ArrayList<>();
        int count = 0;
        for (KeyChain chain : contents.keys.list(delete.range())) {
            KeyValue deleted = writer.delete(chain);
            if (deleted != null) {
                count++;
                if (delete.withPrevious()) {
                    previous.add(deleted);
                }
            }
        }
        return new KeysDeleted(previous, count);
    }
}
