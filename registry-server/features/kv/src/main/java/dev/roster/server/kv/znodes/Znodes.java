package dev.roster.server.kv.znodes;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.Tree;
import dev.roster.server.security.Caller;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** The znode tree of a namespace on one member. Thread-safe and non-blocking. */
public final class Znodes {

    private final Parts parts;
    private final Layout layout;
    private final Vouching vouching;
    private final ZnodeWriter writer;
    private final Watches watches;
    private final ChildLists lists;
    private final Reaper reaper;
    private final Sessions sessions;

    /**
     * The dependencies.
     *
     * @param random generates session passwords, so it must be unpredictable
     * @param executor runs tasks that block on the store
     */
    public record Parts(Store store, KeyQuota quota, KeyLeases leases, Scans scans, LongSupplier random,
            InstantSource clock, Executor executor,
            MeterRegistry meters) {}

    /**
     * Decides at write time whether a znode's writer is trusted, for code that acts on the data later, when the writer
     * is unknown.
     */
    @FunctionalInterface
    public interface Vouching {

        /** Called on every write, so it must be cheap and must not throw. */
        boolean vouches(Caller writer, String path);
    }

    /** The size of the tree, and the sessions and watches at this member. */
    public record Census(long nodes, long bytes, long ephemerals, int sessions, int watches) {}

    /** Opens the tree; {@code watchBytes} is the memory budget of all watches. */
    public Znodes(NamespaceName namespace, Parts parts, Vouching vouching, long watchBytes) {
        this.parts = parts;
        this.layout = new Layout(namespace);
        this.vouching = vouching;
        this.writer = new ZnodeWriter(layout, parts);
        this.watches = new Watches(parts.store, layout, watchBytes, parts.meters);
        this.lists = new ChildLists(parts.store, layout);
        this.reaper = new Reaper(parts.store, layout, writer, parts.clock);
        this.sessions = new Sessions(layout, parts, reaper);
    }

    /** Returns the keys that hold the data of znodes, under their paths. */
    public Tree tree() {
        return layout.tree;
    }

    public Sessions sessions() {
        return sessions;
    }

    public Reaper reaper() {
        return reaper;
    }

    /** Returns the tree in the local replica. All watches have fired for what it shows. */
    public ZnodeView view(Access access) {
        return new ZnodeView(layout, watches.advance(), access, parts.scans, lists);
    }

    /** Fires all pending watch events and returns the zxid reached. Must be called before the history is compacted. */
    public long advance() {
        return Zxid.endOf(watches.advance().revision());
    }

    /** Completes when this member has all writes acknowledged before the call. */
    public CompletableFuture<?> sync() {
        return parts.store.linearizableView();
    }

    /**
     * Applies changes atomically, after the session's earlier writes. Their watches have fired when it completes.
     *
     * @return fails with {@link ZnodeException} if it was rejected; after any other failure the session must be resumed
     */
    public CompletableFuture<Written> write(Session session, Access access, List<Change> changes) {
        layout.tree.requireSomewhere(access.caller(), Tree.WRITE);
        return writer.submit(session,
                draft -> new ChangeRun(draft, layout.tree, session.id(), access, vouching, parts.clock.millis())
                        .run(changes))
                .whenComplete((_, _) -> watches.advance());
    }

    /** Drops the writes of a closed connection that are not proposed yet. */
    public void abandon(Session session) {
        session.detach();
        writer.abandon(session);
    }

    /** Creates the watcher of a connection, which must close it. */
    public Watcher watcher(Session session, Watcher.Listener listener) {
        Watcher watcher = new Watcher(this, watches, session, listener);
        watches.attach(watcher);
        return watcher;
    }

    /** Returns whether grants and ACL allow a requester to receive an event. */
    public boolean maySee(Access access, ZnodeEvent event) {
        return access.isGranted(layout.tree, Tree.READ, event.path()) && event.acl().allows(access, Acl.READ);
    }

    /** Returns the {@link Vouching} result for the last writer of a znode's data; false if there is no such znode. */
    public boolean isVouched(ReadView view, String path) {
        return layout.find(view, path).filter(node -> node.content().vouched()).isPresent();
    }

    /** Counts, for a caller who may read all znodes. */
    public CompletableFuture<Census> census(Caller caller) {
        layout.tree.require(caller, Tree.READ, KeyRange.ALL);
        return parts.scans.aside(() -> {
            var size = parts.quota.sizeOf(layout.tree);
            return new Census(size.keys(), size.bytes(), parts.store.view().count(layout.ephemerals),
                    watches.sessions(), watches.count());
        });
    }
}
