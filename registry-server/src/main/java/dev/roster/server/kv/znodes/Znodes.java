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

/** The tree of znodes of a namespace, at one member. Thread-safe; never blocks. */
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
     * What it stands on.
     *
     * @param random gives passwords, so nobody must be able to guess it
     * @param executor its tasks wait for the store
     */
    public record Parts(Store store, KeyQuota quota, KeyLeases leases, Scans scans, LongSupplier random,
            InstantSource clock, Executor executor,
            MeterRegistry meters) {}

    /** Judges who writes the data of a znode, for those who act on that data later, when the writer is no longer known. */
    @FunctionalInterface
    public interface Vouching {

        /** Is asked at each write, so it is cheap; it never throws. */
        boolean vouches(Caller writer, String path);
    }

    /** The size of the tree, and the sessions and watches at this member. */
    public record Census(long nodes, long bytes, long ephemerals, int sessions, int watches) {}

    /** @param watchBytes most memory of all watches */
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

    /** Returns the tree as this member has it. All watches have fired for what it shows. */
    public ZnodeView view(Access access) {
        return new ZnodeView(layout, watches.advance(), access, parts.scans, lists);
    }

    /** Fires the watches for all that this member has, and returns the zxid of that. Has to be called before the history is cut. */
    public long advance() {
        return Zxid.endOf(watches.advance().revision());
    }

    /** Completes when this member has all that was acknowledged to anybody before. */
    public CompletableFuture<?> sync() {
        return parts.store.linearizableView();
    }

    /**
     * Makes all of some changes or none, after the earlier writes of the session. Watches have fired for them when it completes.
     *
     * @return fails with {@link ZnodeException} if it was refused; after any other failure the session has to be resumed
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

    /** Returns the place for the watches of a connection, which is to close it. */
    public Watcher watcher(Session session, Watcher.Listener listener) {
        Watcher watcher = new Watcher(this, watches, session, listener);
        watches.attach(watcher);
        return watcher;
    }

    /** Tells whether grants and ACL let somebody hear of an event. */
    public boolean maySee(Access access, ZnodeEvent event) {
        return access.isGranted(layout.tree, Tree.READ, event.path()) && event.acl().allows(access, Acl.READ);
    }

    /** Tells what {@link Vouching} has said of the last writer of a znode's data; false if there is no such znode. */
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
