package dev.roster.server.kv.etcd2;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.Tree;
import dev.roster.server.security.Caller;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The etcd v2 tree of one namespace. Thread-safe; only {@link #expire} blocks. Failures known at once are thrown,
 * others fail the future: {@link NodeException}, and those of grants, quota and store.
 */
public final class NodeTree implements AutoCloseable {

    /** Smaller listings are built on the calling thread, which may be an event loop. */
    private static final int SHORT_LISTING = 1000;

    private final Store store;
    private final Tree tree;
    private final NodeKeys keys;
    private final Scans scans;
    private final Executor executor;
    private final TreeWriter writer;
    private final EventWindow window;
    private final NodeExpiry expiry;

    /**
     * The result of a read.
     *
     * @param listing the node, with its children if it is a directory
     * @param index of the tree at that moment
     */
    public record Found(Listing listing, long index) {}

    /**
     * Opens the tree on this member.
     *
     * @param id random; distinguishes this member's writer from others
     * @param executor runs tasks that block on the store
     */
    public NodeTree(Store store, NamespaceName namespace, KeyQuota quota, Scans scans, long id, InstantSource clock,
            Executor executor,
            MeterRegistry meters) {
        this.store = store;
        this.tree = Tree.of(namespace, Tree.Kind.ETCD_V2);
        this.keys = new NodeKeys(tree);
        this.scans = scans;
        this.executor = executor;
        this.writer = new TreeWriter(store, keys, quota, id, clock, executor, meters);
        this.window = new EventWindow(store, keys);
        this.expiry = new NodeExpiry(store, keys, writer, clock);
        Gauge.builder("roster.kv.nodes.watches", window, EventWindow::watches)
                .description("Watches of etcd v2 at this member").register(meters);
        FunctionCounter.builder("roster.kv.nodes.expired", expiry, NodeExpiry::expired)
                .description("etcd v2 keys and directories that this member expired as leader").register(meters);
    }

    public NamespaceName namespace() {
        return tree.namespace();
    }

    /**
     * Reads a node.
     *
     * @param recursive whether a directory comes with all its descendants, and not its children alone
     * @param linearizable whether all acknowledged changes must be visible; otherwise the local replica is read
     */
    public CompletableFuture<Found> get(Caller caller, NodePath path, boolean recursive, boolean linearizable) {
        NodeAccess access = NodeAccess.of(tree, caller, Tree.READ, path);
        return linearizable
                ? store.linearizableView().thenComposeAsync(view -> read(view, access, path, recursive), executor)
                : read(store.view(), access, path, recursive);
    }

    private CompletableFuture<Found> read(ReadView view, NodeAccess access, NodePath path, boolean recursive) {
        TreeView nodes = TreeView.of(keys, view);
        Node node = nodes.get(path);
        access.require(node.directory());
        long index = nodes.head().index();
        if (!node.directory()) {
            return completedFuture(new Found(new Listing(node, List.of()), index));
        }
        Supplier<Found> list = () -> new Found(new DirectoryReader(keys, view, recursive).list(node), index);
        return view.span(recursive ? keys.descendants(path) : keys.children(path), SHORT_LISTING) < SHORT_LISTING
                ? completedFuture(list.get())
                : scans.aside(list);
    }

    /**
     * Returns the TTL last given to a key's node. The calling code must have checked read access.
     *
     * @return empty if it has none, or if the key is of another tree or an earlier version
     */
    public Optional<Duration> ttlOf(Tree of, KeyValue key) {
        ReadView view = store.view();
        if (!of.equals(tree)
                || view.find(tree.stored(key.key())).filter(present -> present.modified().equals(key.modified()))
                        .isEmpty()) {
            return Optional.empty();
        }
        return TreeView.of(keys, view).findEntry(NodeKeys.named(key.key())).map(Node::expiry).map(Node.Expiry::ttl);
    }

    /** Applies a change, audited with the calling thread's context. */
    public CompletableFuture<NodeEvent> change(Caller caller, NodeChange change) {
        return writer.submit(change, NodeAccess.of(tree, caller, Tree.WRITE, change.path()));
    }

    /**
     * Opens a watch, which must be polled at once. The edge must close it when the caller loses access.
     *
     * @param ready called when there is something to poll; runs under a lock, so it must only hand off to another
     *     thread
     * @throws NodeException if the first index that is wanted has left the window
     */
    public NodeWatch watch(Caller caller, NodeWatch.Scope scope, Runnable ready) {
        NodeAccess access = NodeAccess.of(tree, caller, Tree.READ, scope.path());
        if (scope.recursive()) {
            access.require(true);
        }
        return window.open(scope, access, ready);
    }

    /** Returns the index once a majority has confirmed it, which shows that this member can serve. */
    public CompletableFuture<Long> confirmedIndex() {
        return store.linearizableView().thenApply(view -> TreeView.of(keys, view).head().index());
    }

    /** Returns the index that this member's replica has reached. */
    public long index() {
        return TreeView.of(keys, store.view()).head().index();
    }

    /** Removes nodes that are due, and waits for that. For the leader of the given term; calls must not overlap. */
    public void expire(long term) {
        expiry.round(term);
    }

    /** Drops the deadlines, which only the leader keeps. */
    public void resetExpiry() {
        expiry.close();
    }

    /** Returns how many nodes this member has let expire since it started. */
    public long expired() {
        return expiry.expired();
    }

    /** Returns how many watches this member has. */
    public int watches() {
        return window.watches();
    }

    @Override
    public void close() {
        expiry.close();
        window.close();
    }
}
