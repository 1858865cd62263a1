package dev.roster.server.kv;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyException.QuotaExceededException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Counts the contents of trees and enforces namespace quotas. A tree is scanned once; afterwards its count is updated
 * from the history on demand. Writes in flight are not counted, so together they may exceed a quota.
 */
public final class KeyQuota {

    /** Maximum number of cached counts, since callers can name any namespace. Beyond it, the cache is cleared. */
    private static final int MAX_TALLIES = 10_000;

    private final Store store;
    private final ConcurrentMap<Tree, TreeCounts> tallies = new ConcurrentHashMap<>();

    /**
     * What counts towards a quota.
     *
     * @param keys how many keys there are; a lease counts as one too
     * @param bytes of keys and values, without history
     */
    public record Usage(long keys, long bytes) {}

    public KeyQuota(Store store) {
        this.store = store;
    }

    /** Returns the usage of all trees of a namespace, after an access check. */
    public Usage usage(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, null);
        return usage(namespace);
    }

    private Usage usage(NamespaceName namespace) {
        long keys = 0;
        long bytes = 0;
        for (Tree tree : Tree.allOf(namespace)) {
            TreeCounts tally = tally(tree);
            KeyBrowser.TreeSize size = tally.size();
            keys += size.keys() + tally.leases();
            bytes += size.bytes();
        }
        return new Usage(keys, bytes);
    }

    /** Returns the size of a tree. The first call scans all its keys. */
    public KeyBrowser.TreeSize sizeOf(Tree tree) {
        return tally(tree).size();
    }

    private TreeCounts tally(Tree tree) {
        if (tallies.size() > MAX_TALLIES) {
            tallies.clear();
        }
        TreeCounts tally = tallies.computeIfAbsent(tree, TreeCounts::new);
        tally.catchUp(store);
        return tally;
    }

    /**
     * Rejects a write that would exceed the namespace's quota. A write that adds nothing is always accepted.
     *
     * @throws QuotaExceededException if the quota has no room
     */
    public void admit(NamespaceName namespace, long addedKeys, long addedBytes) {
        NamespaceQuota quota = NamespaceQuota.of(store.view(), namespace);
        if (!quota.limitsKeys()) {
            return;
        }
        Usage usage = usage(namespace);
        if (addedKeys > 0 && usage.keys + addedKeys > quota.keys()) {
            throw new QuotaExceededException(namespace, "keys", quota.keys());
        }
        if (addedBytes > 0 && usage.bytes + addedBytes > quota.keyBytes()) {
            throw new QuotaExceededException(namespace, "keyBytes", quota.keyBytes());
        }
    }

    /** Checks a new lease before it is granted, because a grant that must be revoked takes room in the log. */
    public void admitLease(Tree tree) {
        admit(tree.namespace(), 1, 0);
        store.requireRoom(Txn.of(new PutKey(tree.own("lease/"), Value.EMPTY)));
    }

    /** Checks the puts that a transaction would run at a revision. Its deletes free space only afterwards. */
    void admit(TreeTxn txn, ReadView view) {
        Tree tree = txn.tree();
        if (!NamespaceQuota.of(view, tree.namespace()).limitsKeys()) {
            return;
        }
        long keys = 0;
        long bytes = 0;
        for (Operation operation : txn.running(view)) {
            Value value = switch (operation) {
                case PutKey put -> put.value();
                case UpdateKey update -> update.value();
                case DeleteKeys _,ReadKeys _,QueryKeys _,Txn _ -> null;
            };
            if (value != null) {
                Key key = TreeTxn.rangeOf(operation).from();
                Optional<KeyValue> before = view.find(tree.stored(key));
                keys += before.isEmpty() ? 1 : 0;
                bytes += (long) key.size() + value.size() - before.map(tree::bytesOf).orElse(0L);
            }
        }
        admit(tree.namespace(), keys, bytes);
    }
}
