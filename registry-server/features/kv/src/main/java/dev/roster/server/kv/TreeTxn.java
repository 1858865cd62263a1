package dev.roster.server.kv;

import dev.roster.server.kv.KeyException.DuplicateKeyException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.KeyNotFoundException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client transaction, checked against grants and limits in all branches, and its translation for the log.
 *
 * <p>Only compares and writes go into the log. Every replica encodes and caches results, so range reads in the log
 * would let one client fill the memory of all members. The receiving member reads them from the history instead, see
 * {@link BoundedRead}. Each branch ends with guards that make the store reject a foreign lease or an unreadable
 * revision.
 */
final class TreeTxn {

    private final Caller caller;
    private final Tree tree;
    private final Txn asked;
    private final LeaseId unmarked;
    private Txn logged;

    private final List<KeyRange> compared = new ArrayList<>();
    private final List<KeyRange> read = new ArrayList<>();
    private final List<KeyRange> deleted = new ArrayList<>();
    private final List<LeaseId> leases = new ArrayList<>();
    private int operations;
    private int compares;
    private boolean writes;
    private boolean reads;
    private boolean readsPast;

    /** @param unmarked a lease that was granted for this transaction alone and needs no marker, or {@link LeaseId#NONE} */
    TreeTxn(Caller caller, Tree tree, Txn asked, LeaseId unmarked) {
        this.caller = caller;
        this.tree = tree;
        this.asked = asked;
        this.unmarked = unmarked;
        this.logged = translate(asked, 1);
    }

    /** Returns the key range of an operation other than a transaction. */
    static KeyRange rangeOf(Operation operation) {
        return switch (operation) {
            case PutKey put -> KeyRange.of(put.key());
            case UpdateKey update -> KeyRange.of(update.key());
            case DeleteKeys delete -> delete.range();
            case ReadKeys keys -> keys.range();
            case QueryKeys query -> query.query().range();
            case Txn _ -> throw new IllegalArgumentException("a transaction has no range of its own");
        };
    }

    private Txn translate(Txn txn, int depth) {
        operations += txn.then().size() + txn.otherwise().size();
        compares += txn.compares().size();
        KeyLimits.checkMost("operations", operations, KeyLimits.MAX_OPERATIONS, " operations");
        KeyLimits.checkMost("operations", compares, KeyLimits.MAX_OPERATIONS, " compares");
        KeyLimits.checkMost("nesting", depth, KeyLimits.MAX_DEPTH, " levels");
        for (Compare compare : txn.compares()) {
            pass(Tree.READ, compare.range(), compared);
        }
        return new Txn(tree.stored(txn.compares()), translate(txn.then(), depth), translate(txn.otherwise(), depth));
    }

    private List<Operation> translate(List<Operation> branch, int depth) {
        if (branch.isEmpty()) {
            return branch;
        }
        List<Operation> kept = new ArrayList<>(branch.size());
        List<Operation> guards = new ArrayList<>();
        for (Operation operation : branch) {
            switch (operation) {
                case PutKey put -> {
                    write(rangeOf(put), put.withPrevious());
                    kept.add(new PutKey(tree.stored(put.key()), KeyLimits.checked(put.value()), put.lease(), false));
                    guard(put.lease(), guards);
                }
                case UpdateKey update -> {
                    write(rangeOf(update), update.withPrevious());
                    Value value = update.value();
                    kept.add(new UpdateKey(tree.stored(update.key()), value == null ? null : KeyLimits.checked(value),
                            update.lease(), false));
                    guard(update.lease(), guards);
                }
                case DeleteKeys delete -> {
                    write(delete.range(), delete.withPrevious());
                    kept.add(new DeleteKeys(tree.stored(delete.range()), false));
                }
                case ReadKeys keys -> read(keys.range(), null, guards);
                case QueryKeys query -> read(rangeOf(query), query.at(), guards);
                case Txn inner -> kept.add(translate(inner, depth + 1));
            }
        }
        kept.addAll(guards);
        return kept;
    }

    private void write(KeyRange range, boolean withPrevious) {
        pass(Tree.WRITE, range, deleted);
        writes = true;
        reads |= withPrevious;
    }

    private void guard(@Nullable LeaseId lease, List<Operation> guards) {
        if (lease != null && !lease.isNone() && !lease.equals(unmarked)) {
            guards.add(LeaseMarker.guard(tree, lease));
            if (!leases.contains(lease)) {
                leases.add(lease);
            }
        }
    }

    private void read(KeyRange range, @Nullable Revision at, List<Operation> guards) {
        pass(Tree.READ, range, read);
        reads = true;
        if (at != null) {
            readsPast = true;
            guards.add(new QueryKeys(KeyQuery.of(KeyRange.of(tree.range().from())), at));
        }
    }

    private void pass(Role needed, KeyRange range, List<KeyRange> ranges) {
        tree.require(caller, needed, range);
        if (!range.isSingleKey()) {
            ranges.add(tree.stored(range));
        }
    }

    /** Adds a write of an {@linkplain Tree#own internal key} to the success branch, and a compare on that key. */
    void alsoWrite(Compare condition, PutKey own) {
        alsoCompare(condition);
        logged = new Txn(logged.compares(), Stream.concat(logged.then().stream(), Stream.of(own)).toList(),
                logged.otherwise());
    }

    /** Adds a compare on an internal key of the tree. */
    void alsoCompare(Compare condition) {
        logged = new Txn(Stream.concat(logged.compares().stream(), Stream.of(condition)).toList(), logged.then(),
                logged.otherwise());
    }

    Caller caller() {
        return caller;
    }

    Tree tree() {
        return tree;
    }

    Txn asked() {
        return asked;
    }

    /** Returns the proposal. Each branch starts with the client's writes and nested transactions, in order. */
    Txn logged() {
        return logged;
    }

    /** Returns the leases that it would attach keys to. */
    List<LeaseId> leases() {
        return leases;
    }

    boolean writes() {
        return writes;
    }

    /** Returns whether its response may contain keys. */
    boolean reads() {
        return reads;
    }

    boolean readsPast() {
        return readsPast;
    }

    /** Returns its store ranges, except single keys. */
    List<KeyRange> ranges() {
        return compared.isEmpty() && read.isEmpty()
                ? deleted
                : Stream.of(compared, read, deleted).flatMap(List::stream).toList();
    }

    /**
     * Rejects a transaction whose ranges scan too many keys. One range is exempt, or a large tree could be neither
     * counted nor emptied. Compare ranges are never exempt, because every replica has to scan them.
     */
    void checkSpan(ReadView view) {
        if (compared.isEmpty() && read.size() + deleted.size() <= 1) {
            return;
        }
        int total = 0;
        int largest = 0;
        List<KeyRange> ranges = ranges();
        for (int i = 0; i < ranges.size(); i++) {
            int span = view.span(ranges.get(i), KeyLimits.MAX_SPAN + 1);
            total += span;
            largest = i < compared.size() ? 0 : Math.max(largest, span);
            KeyLimits.checkMost("ranges", total - largest, KeyLimits.MAX_SPAN, " keys");
        }
    }

    /** Returns the operations that would run at a revision, with nested transactions flattened. */
    List<Operation> running(ReadView view) {
        return running(asked, view).toList();
    }

    private Stream<Operation> running(Txn txn, ReadView view) {
        return (view.holds(tree.stored(txn.compares())) ? txn.then() : txn.otherwise()).stream()
                .flatMap(operation -> operation instanceof Txn inner ? running(inner, view) : Stream.of(operation));
    }

    /** Translates a store failure into the terms of the tree. */
    Throwable translated(Throwable failure) {
        return switch (Steps.causeOf(failure)) {
            case KeyNotFoundException e when tree.contains(e.key()) -> new KeyNotFoundException(tree.relative(e.key()));
            case KeyNotFoundException e -> new LeaseNotFoundException(LeaseMarker.leaseOf(tree, e.key()));
            case InvalidCommandException e when e.field().equals("key") -> new DuplicateKeyException();
            case Throwable other -> other;
        };
    }
}
