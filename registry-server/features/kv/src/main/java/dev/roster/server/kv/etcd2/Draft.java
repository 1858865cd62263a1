package dev.roster.server.kv.etcd2;

import dev.roster.server.kv.KeyQuota;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tree at one revision plus uncommitted changes, which become one transaction. Not thread-safe. */
final class Draft {

    /** Maximum total size of the event window; 1,000 of the largest events would take a gigabyte. */
    static final int MAX_WINDOW_BYTES = 16 << 20;

    /** An event up to this size stays in its slot when it leaves the window early, so a large one empties at most 130 slots. */
    private static final int SMALL_EVENT_BYTES = 8 << 10;

    /** Thresholds for a full draft. They leave room in a command for the largest change: 260 operations and 1.9 MB. */
    private static final int FULL_OPERATIONS = 700;

    private static final int FULL_BYTES = 256 << 10;

    private final NodeKeys keys;
    private final ReadView base;
    private final KeyQuota quota;
    private final TreeView tree;
    private final Map<Key, Optional<Value>> written = new LinkedHashMap<>();
    private final List<KeyRange> cleared = new ArrayList<>();
    private long bytes;
    private long nodes;
    private long addedKeys;
    private long addedBytes;

    Draft(NodeKeys keys, ReadView base, KeyQuota quota) {
        this.quota = quota;
        this.keys = keys;
        this.base = base;
        this.tree = new TreeView(keys, this::find);
        this.nodes = tree.head().nodes();
    }

    /** Returns the tree with the changes so far. */
    TreeView tree() {
        return tree;
    }

    boolean isEmpty() {
        return written.isEmpty();
    }

    /**
     * Returns whether a change may be added. Removing a directory needs its own draft: its range reads see only the
     * base revision, and watches look up what existed at the revision before.
     */
    boolean hasRoomFor(NodeChange change) {
        return isEmpty() || (cleared.isEmpty() && written.size() < FULL_OPERATIONS && bytes < FULL_BYTES
                && !(change.action().removes() && tree.findEntry(change.path()).filter(Node::directory).isPresent()));
    }

    boolean hasChildren(NodePath directory) {
        return !base.read(keys.children(directory), 1).keys().isEmpty();
    }

    /** Counts the nodes below the first name of a path; all nodes if it has no other name. */
    long nodesInTopDirectory(NodePath path) {
        int end = path.text().indexOf('/', 1);
        return end < 0 ? nodes : base.count(keys.descendants(new NodePath(path.text().substring(0, end))));
    }

    /** Writes the nodes of one change, parents first; writes none if they exceed the quota. */
    void put(List<Node> changed) {
        long moreKeys = 0;
        long moreBytes = 0;
        for (Node node : changed) {
            Optional<Value> before = find(keys.content(node));
            moreKeys += before.isEmpty() ? 1 : 0;
            moreBytes += contentOf(node).size()
                    + (before.isEmpty() ? NodeKeys.name(node).size() : -before.get().size());
        }
        quota.admit(keys.namespace(), moreKeys > 0 ? addedKeys + moreKeys : 0,
                moreBytes > 0 ? addedBytes + moreBytes : 0);
        addedKeys += moreKeys;
        addedBytes += moreBytes;
        changed.forEach(this::replace);
    }

    private static Value contentOf(Node node) {
        return node.value() == null ? Value.EMPTY : Value.of(node.value());
    }

    private void replace(Node node) {
        Optional<Node> before = tree.findEntry(node.path());
        if (before.isEmpty()) {
            nodes++;
        } else if (before.get().directory() != node.directory()) {
            delete(keys.content(before.get()));
        }
        write(keys.entry(node.path()), NodeRecords.ofEntry(node));
        Key content = keys.content(node);
        Value value = contentOf(node);
        if (!find(content).equals(Optional.of(value))) {
            write(content, value);
        }
    }

    /** Removes a node with all that is in it. */
    void remove(Node node) {
        nodes--;
        delete(keys.entry(node.path()));
        if (node.directory()) {
            nodes -= base.count(keys.descendants(node.path()));
            cleared.add(keys.descendants(node.path()));
            cleared.add(keys.contents(node.path()));
        } else {
            delete(keys.content(node));
        }
    }

    /** Completes a change: adds its event to the window and increments the index. */
    NodeEvent conclude(NodeEvent event) {
        // Watchers are not notified of a refresh, so its values would only evict other events.
        Value stored = NodeRecords.ofEvent(event.refresh()
                ? new NodeEvent(event.action(), event.node().withValue(null), null, true, event.time())
                : event);
        TreeHead head = tree.head();
        long oldest = head.oldest();
        long windowBytes = head.windowBytes() + stored.size();
        while (event.index() - oldest >= NodeKeys.WINDOW_EVENTS || windowBytes > MAX_WINDOW_BYTES) {
            Key slot = keys.event(oldest++);
            int size = find(slot).orElseThrow().size();
            windowBytes -= size;
            if (size > SMALL_EVENT_BYTES) {
                write(slot, Value.EMPTY);
            }
        }
        write(keys.event(event.index()), stored);
        write(keys.head(), NodeRecords.ofHead(new TreeHead(event.index(), oldest, windowBytes, nodes)));
        return event;
    }

    /** Returns a guard that no other writer has changed the tree. */
    Compare unchanged() {
        return Compare.modifiedAt(keys.head(), base.find(keys.head()).map(KeyValue::modified).orElse(Revision.ZERO));
    }

    List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        cleared.forEach(range -> operations.add(new DeleteKeys(range).withoutPrevious()));
        written.forEach((key, value) -> operations.add(
                value.isPresent()
                        ? new PutKey(key, value.get()).withoutPrevious()
                        : new DeleteKeys(key).withoutPrevious()));
        return operations;
    }

    private Optional<Value> find(Key key) {
        return written.containsKey(key) ? written.get(key) : base.find(key).map(KeyValue::value);
    }

    private void write(Key key, Value value) {
        written.put(key, Optional.of(value));
        bytes += key.size() + value.size();
    }

    private void delete(Key key) {
        written.put(key, Optional.empty());
        // A range names its key twice.
        bytes += 2L * key.size();
    }
}
