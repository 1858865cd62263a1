package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.KeyNames;
import dev.roster.server.security.Role;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.OperationResult.KeysFound;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.KeyNotFoundException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.RevisionAheadException;
import dev.roster.server.store.Txn;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Range reads, transactions and compaction on a tree. The caller needs its role on the whole range. */
public final class Keys {

    /** Maximum number of characters of a key in the audit log. */
    private static final int MAX_NOTED_LENGTH = 200;

    private final Store store;
    private final KeyLeases leases;
    private final KeyQuota quota;
    private final Scans scans;

    /**
     * The result of a query.
     *
     * @param revision the current revision, even if an earlier one was read
     */
    public record Found(KeysFound keys, Revision revision) {}

    /**
     * A checksum of a tree, which is the same on all members for one revision.
     *
     * @param value CRC-32C of keys, values, revisions, versions and leases
     * @param revision the current revision, even if an earlier one was read
     * @param compacted the revision that the tree was compacted to, -1 if it never was
     */
    public record Hash(int value, Revision revision, long compacted) {}

    public Keys(Store store, KeyLeases leases, KeyQuota quota, Scans scans) {
        this.store = store;
        this.leases = leases;
        this.quota = quota;
        this.scans = scans;
    }

    /** Returns the revision that this member has reached. */
    public Revision revision() {
        return store.view().revision();
    }

    /**
     * Runs a query.
     *
     * @param at the revision to read, null for the current one
     * @param linearizable whether it must include all acknowledged writes; otherwise the local replica is read
     */
    public CompletableFuture<Found> range(Caller caller, Tree tree, KeyQuery query, @Nullable Revision at,
            boolean linearizable) {
        return range(caller, tree, query, at, linearizable, null);
    }

    /**
     * Runs a query whose response may be of any size. If the query has a limit, the response is cut to the response
     * limits and says that there is more.
     *
     * @param budget null to reject a response beyond those limits instead
     */
    public CompletableFuture<Found> range(Caller caller, Tree tree, KeyQuery query, @Nullable Revision at,
            boolean linearizable, @Nullable ReadBudget budget) {
        tree.require(caller, Tree.READ, query.range());
        KeyQuery stored = query.in(tree.stored(query.range()));
        return view(linearizable).thenCompose(view -> scans.run(view, List.of(stored.range()),
                () -> new Found(new BoundedRead(store, tree, view, budget).find(stored, at), view.revision())));
    }

    private CompletableFuture<ReadView> view(boolean linearizable) {
        return linearizable ? store.linearizableView() : CompletableFuture.completedFuture(store.view());
    }

    /** Runs a transaction. One without writes is a linearizable read. */
    public CompletableFuture<TxnResult> commit(Caller caller, Tree tree, Txn txn) {
        return commit(caller, tree, txn, true, null);
    }

    /**
     * Runs a transaction. The caller needs the rights for both branches. Every failure but
     * {@link OutcomeUnknownException} means that nothing was changed.
     *
     * @param linearizable as in {@link #range}, for a transaction without writes
     * @param budget likewise
     */
    public CompletableFuture<TxnResult> commit(Caller caller, Tree tree, Txn txn, boolean linearizable,
            @Nullable ReadBudget budget) {
        TreeTxn checked = new TreeTxn(caller, tree, txn, LeaseId.NONE);
        if (checked.writes()) {
            return write(checked);
        }
        return view(linearizable).thenCompose(view -> scans.run(view, checked.ranges(), () -> {
            checked.checkSpan(view);
            return new BoundedRead(store, tree, view, budget).evaluate(txn);
        }));
    }

    CompletableFuture<TxnResult> write(TreeTxn txn) {
        if (txn.tree().kind() != Tree.Kind.KEYS) {
            throw new InvalidArgumentException("tree", txn.tree().kind().label(),
                    "keys, since only their own clients write the others");
        }
        txn.leases().forEach(lease -> leases.checkAttaching(txn.caller(), txn.tree(), lease));
        if (AuditContext.current().isPresent()) {
            note(txn.asked(), "");
        }
        if (txn.ranges().isEmpty() && !txn.readsPast()) {
            return propose(admit(txn, store.view()));
        }
        return view(txn.readsPast()).thenCompose(view -> scans.run(view, txn.ranges(), () -> admit(txn, view)))
                .thenCompose(Steps.carried(this::propose));
    }

    /** Audits keys but never values, which may be secret. The entry is built before the branch is known. */
    private static void note(Txn txn, String condition) {
        boolean forks = !txn.compares().isEmpty()
                && txn.otherwise().stream().anyMatch(one -> !(one instanceof QueryKeys));
        String when = forks ? ", depending on conditions" : condition;
        Stream.concat(txn.then().stream(), txn.otherwise().stream()).forEach(operation -> {
            switch (operation) {
                case PutKey _,UpdateKey _ -> AuditContext.note(named(TreeTxn.rangeOf(operation)), "", "written" + when);
                case DeleteKeys delete -> AuditContext.note(named(delete.range()), "", "deleted" + when);
                case Txn inner -> note(inner, ", depending on conditions");
                case ReadKeys _,QueryKeys _ -> {
                }
            }
        });
    }

    /** Names a key or a range in the audit log. */
    public static String named(KeyRange range) {
        String name = (range.isSingleKey() ? "key " : "keys ") + KeyNames.of(range);
        return name.length() > MAX_NOTED_LENGTH ? name.substring(0, MAX_NOTED_LENGTH) + "…" : name;
    }

    /** Rejects a transaction that would exceed a limit at this revision, before anything is written. */
    private TreeTxn admit(TreeTxn txn, ReadView view) {
        txn.checkSpan(view);
        quota.admit(txn, view);
        if (txn.readsPast()) {
            // If both a write and a revision are invalid, etcd reports the write.
            txn.running(view).forEach(operation -> checkWritable(txn.tree(), operation, view));
        }
        if (txn.reads()) {
            new BoundedRead(store, txn.tree(), view).evaluate(txn.asked());
        }
        return txn;
    }

    private static void checkWritable(Tree tree, Operation operation, ReadView view) {
        LeaseId lease = operation instanceof PutKey put ? put.lease() : null;
        if (operation instanceof UpdateKey update) {
            if (view.find(tree.stored(update.key())).isEmpty()) {
                throw new KeyNotFoundException(update.key());
            }
            lease = update.lease();
        }
        if (lease != null && !lease.isNone() && !LeaseMarker.exists(view, tree, lease)) {
            throw new LeaseNotFoundException(lease);
        }
    }

    private CompletableFuture<TxnResult> propose(TreeTxn txn) {
        CompletableFuture<TxnResult> logged = store.commit(txn.logged())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(txn.translated(failure)));
        return txn.reads() || !txn.leases().isEmpty() ? logged.thenCompose(result -> answer(txn, result)) : logged;
    }

    /** The transaction is already committed, so no failure here may look like a rejection. */
    private CompletableFuture<TxnResult> answer(TreeTxn txn, TxnResult logged) {
        return CompletableFuture.completedFuture(logged.revision()).thenApply(store::viewAt)
                .thenCompose(view -> scans.run(view, txn.ranges(),
                        () -> new BoundedRead(store, txn.tree(), view).complete(txn.asked(), logged)))
                .exceptionallyCompose(failure -> {
                    Throwable cause = Steps.causeOf(failure);
                    return CompletableFuture
                            .failedFuture(new OutcomeUnknownException("the transaction was executed at revision "
                                    + logged.revision().value() + ", but its results cannot be returned: "
                                    + cause.getMessage()).initCause(cause));
                });
    }

    /**
     * Compacts a tree: reads and watches before the revision are rejected from now on. Requires the editor role on all
     * keys.
     *
     * @param revision neither in the future, nor at or before that of an earlier compaction
     * @return the revision of the store afterwards
     */
    public CompletableFuture<Revision> compact(Caller caller, Tree tree, Revision revision) {
        tree.require(caller, Role.EDITOR, KeyRange.ALL);
        AuditContext.note("history of " + tree, "", "from revision " + revision.value());
        return store.linearizableView().thenCompose(Steps.carried(view -> compact(view, tree, revision)));
    }

    private CompletableFuture<Revision> compact(ReadView view, Tree tree, Revision revision) {
        if (revision.isAfter(view.revision())) {
            throw new RevisionAheadException(view.revision());
        }
        // Every competing compaction advances the mark, so the retries terminate.
        return store.commit(CompactionMark.of(view, tree).moveTo(revision)).thenCompose(Steps.carried(
                result -> result.succeeded()
                        ? CompletableFuture.completedFuture(result.revision())
                        : compact(store.view(), tree, revision)));
    }

    /**
     * Computes the checksum of a tree in this member's replica.
     *
     * @param at null for the present revision
     */
    public CompletableFuture<Hash> hash(Caller caller, Tree tree, @Nullable Revision at) {
        tree.require(caller, Tree.READ, KeyRange.ALL);
        ReadView present = store.view();
        ReadView view = CompactionMark.viewAt(store, present, tree, at);
        return scans.aside(() -> {
            CRC32C sum = new CRC32C();
            ByteBuffer numbers = ByteBuffer.allocate(2 * Integer.BYTES + 4 * Long.BYTES);
            view.scan(tree.range(), key -> {
                sum.update(numbers.clear().putInt(key.key().size()).putInt(key.value().size())
                        .putLong(key.created().value())
                        .putLong(key.modified().value()).putLong(key.version()).putLong(key.lease().value()).flip());
                sum.update(key.key().asBuffer());
                sum.update(key.value().asBuffer());
                return true;
            });
            return new Hash((int) sum.getValue(), present.revision(), CompactionMark.of(present, tree).revision());
        });
    }
}
