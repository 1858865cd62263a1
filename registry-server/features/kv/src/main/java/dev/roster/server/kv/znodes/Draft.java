package dev.roster.server.kv.znodes;

import dev.roster.server.kv.KeyException.QuotaExceededException;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.znodes.ZnodeException.Reason;
import dev.roster.server.store.Command.CommitParts;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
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
import java.util.function.Function;

/** The tree with a batch of uncommitted writes, and everything read to evaluate them. Not thread-safe. */
final class Draft {

    /** Thresholds beyond which no write is added, so that nearly every batch fits one command. */
    private static final int FULL_KEYS = 800;
    private static final int FULL_BYTES = 256 * 1024;

    /** Maximum bytes of paths, ACLs and data that one write adds. Each event repeats an ACL that the request lacks. */
    private static final int MAX_WRITE_BYTES = 16 << 20;

    /** What the store commits at once, less the rest of the batch and the journal. */
    private static final int MAX_WRITE_KEYS = CommitParts.MAX_OPERATIONS - 2 * FULL_KEYS;

    /** Weight of the events in one value of the journal. */
    private static final int PAGE_BYTES = Value.MAX_BYTES / 2;

    private final Layout layout;
    private final ReadView view;
    private final KeyQuota quota;
    private final Map<Key, Optional<KeyValue>> read = new LinkedHashMap<>();
    private final Layer kept = new Layer();
    private Layer open = new Layer();
    private int place;

    /** The effects of writes. An empty optional is a deletion. */
    private static final class Layer {
        final Map<String, Optional<Znode>> nodes = new LinkedHashMap<>();
        final Map<Key, Optional<Value>> keys = new LinkedHashMap<>();
        final List<ZnodeEvent> events = new ArrayList<>();
        long weight;
        long addedNodes;
        long addedBytes;

        void add(Layer later) {
            nodes.putAll(later.nodes);
            keys.putAll(later.keys);
            events.addAll(later.events);
            weight += later.weight;
            addedNodes += later.addedNodes;
            addedBytes += later.addedBytes;
        }
    }

    Draft(Layout layout, ReadView view, KeyQuota quota) {
        this.layout = layout;
        this.view = view;
        this.quota = quota;
    }

    /** Applies one write under the next zxid. If it throws, only its reads remain. */
    Written write(Function<Draft, List<Written.Step>> changes) {
        open = new Layer();
        Written written = new Written(zxid(), changes.apply(this));
        kept.add(open);
        place++;
        return written;
    }

    long zxid() {
        return Zxid.pending(place);
    }

    Optional<KeyValue> read(Key key) {
        return read.computeIfAbsent(key, view::find);
    }

    Optional<Znode> find(String path) {
        Optional<Znode> changed = open.nodes.getOrDefault(path, kept.nodes.get(path));
        return changed != null ? changed : Layout.decode(path, read(layout.node(path)));
    }

    void add(String path, Znode node, Value data) {
        grow(1, (long) Paths.bytesOf(path) + data.size());
        put(path, node, data, ZnodeEvent.Type.CREATED);
        layout.index(path, node).ifPresent(key -> open.keys.put(key, Optional.of(Layout.MARK)));
        String parent = Paths.parent(path);
        put(parent, find(parent).orElseThrow().withChildAdded(zxid()), ZnodeEvent.Type.CHILDREN);
    }

    void setData(String path, Znode before, Znode after, Value data) {
        grow(0, (long) data.size() - Math.max(0, before.content().length()));
        put(path, after, data, ZnodeEvent.Type.DATA);
    }

    void setAcl(String path, Znode before, Znode after) {
        // ACLs do not count as usage, but must not grow when the quota is exhausted.
        grow(0, Math.max(0, after.acl().weight() - before.acl().weight()));
        weigh(Paths.bytesOf(path) + after.acl().weight());
        open.nodes.put(path, Optional.of(after));
    }

    void remove(String path, Znode node) {
        grow(-1, -(long) Paths.bytesOf(path) - Math.max(0, node.content().length()));
        open.nodes.put(path, Optional.empty());
        open.keys.put(layout.data(path), Optional.empty());
        layout.index(path, node).ifPresent(key -> open.keys.put(key, Optional.empty()));
        tell(ZnodeEvent.Type.DELETED, path, node);
        String parent = Paths.parent(path);
        put(parent, find(parent).orElseThrow().withChildRemoved(zxid()), ZnodeEvent.Type.CHILDREN);
    }

    private void put(String path, Znode node, Value data, ZnodeEvent.Type type) {
        weigh(data.size());
        open.keys.put(layout.data(path), Optional.of(data));
        put(path, node, type);
    }

    private void put(String path, Znode node, ZnodeEvent.Type type) {
        open.nodes.put(path, Optional.of(node));
        tell(type, path, node);
    }

    private void tell(ZnodeEvent.Type type, String path, Znode node) {
        ZnodeEvent event = new ZnodeEvent(zxid(), type, path, node.acl());
        weigh(event.weight());
        open.events.add(event);
    }

    private void weigh(int bytes) {
        open.weight += bytes;
        ZnodeException.require(open.weight <= MAX_WRITE_BYTES && open.nodes.size() + open.keys.size() <= MAX_WRITE_KEYS,
                Reason.BAD_ARGUMENTS);
    }

    private void grow(int nodes, long bytes) {
        open.addedNodes += nodes;
        open.addedBytes += bytes;
        try {
            if (bytes > 0) {
                quota.admit(layout.tree.namespace(), nodes > 0 ? kept.addedNodes + open.addedNodes : 0,
                        kept.addedBytes + open.addedBytes);
            }
        } catch (QuotaExceededException e) {
            throw new ZnodeException(Reason.QUOTA_EXCEEDED);
        }
    }

    boolean isFull() {
        return isFull(kept) || read.size() >= FULL_KEYS;
    }

    /** Returns whether the current write is large enough that the rest should go into another. */
    boolean isWriteFull() {
        return isFull(open);
    }

    private static boolean isFull(Layer layer) {
        return layer.nodes.size() + layer.keys.size() >= FULL_KEYS || layer.weight >= FULL_BYTES;
    }

    boolean isEmpty() {
        return kept.nodes.isEmpty();
    }

    /** Returns guards that everything read is unchanged. */
    List<Compare> compares() {
        return read.entrySet().stream()
                .map(one -> Compare.modifiedAt(one.getKey(),
                        one.getValue().map(KeyValue::modified).orElse(Revision.ZERO)))
                .toList();
    }

    List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        kept.nodes.forEach((path, node) -> operations.add(operation(layout.node(path), node.map(Znode::encode))));
        kept.keys.forEach((key, value) -> operations.add(operation(key, value)));
        if (!kept.events.isEmpty()) {
            addJournal(operations);
        }
        return operations;
    }

    private void addJournal(List<Operation> operations) {
        int page = 0;
        int to = 0;
        while (to < kept.events.size()) {
            int from = to;
            for (int bytes = 0; to < kept.events.size() && bytes < PAGE_BYTES; to++) {
                bytes += kept.events.get(to).weight();
            }
            operations.add(
                    operation(layout.journalPage(page++),
                            Optional.of(ZnodeEvent.encode(kept.events.subList(from, to)))));
        }
        while (view.find(layout.journalPage(page)).isPresent()) {
            operations.add(operation(layout.journalPage(page++), Optional.empty()));
        }
    }

    private static Operation operation(Key key, Optional<Value> value) {
        return value.isPresent()
                ? new PutKey(key, value.get(), LeaseId.NONE, false)
                : new DeleteKeys(KeyRange.of(key), false);
    }
}
