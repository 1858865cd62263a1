package dev.roster.server.kv.znodes;

import dev.roster.server.kv.Tree;
import dev.roster.server.kv.znodes.ZnodeException.Reason;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The watches of one connection. Each is set at exactly the view that is returned with it. Thread-safe. */
public final class Watcher {

    /** What a watch waits for. The first three fire once. */
    public enum Mode {
        /** As {@link #DATA}, and also set where there is no znode. */
        EXISTS,
        /** Creation, deletion and data. */
        DATA,
        /** Deletion, and added or removed children. */
        CHILDREN,
        /** All events of a path. */
        PERSISTENT,
        /** Creation, deletion and data, of a path and all below it. */
        RECURSIVE
    }

    /** Called under the lock of all watches, so it must only hand events off. */
    public interface Listener {

        /** Takes events in their order, also those that the client {@linkplain Znodes#maySee may not see}. */
        void fired(ZnodeEvent event);

        /** The session ended or moved, or events were lost. The connection must send nothing more. */
        void ended();
    }

    final Session session;
    final Listener listener;

    /** Guarded by the watches, as are the bytes. */
    final Set<Watches.Watch> set = new HashSet<>();
    long bytes;

    private final Znodes znodes;
    private final Watches watches;

    Watcher(Znodes znodes, Watches watches, Session session, Listener listener) {
        this.znodes = znodes;
        this.watches = watches;
        this.session = session;
        this.listener = listener;
    }

    /** Sets a watch, unless the accompanying read fails. */
    public ZnodeView watch(Access access, Mode mode, String path) {
        synchronized (watches) {
            ZnodeView view = znodes.view(access);
            if (mode == Mode.PERSISTENT || mode == Mode.RECURSIVE) {
                ZnodeException.require(
                        view.isGranted(path) || (mode == Mode.RECURSIVE && !view.grantedBelow(path).isEmpty()),
                        Reason.NO_AUTH);
            } else if (mode != Mode.EXISTS || view.find(path).isPresent()) {
                view.readable(path);
            }
            watches.add(this, new Watches.Watch(mode, path));
            return view;
        }
    }

    /** Restores a watch from an earlier connection. A one-time watch that missed its event fires now. */
    public void restore(Access access, Mode mode, String path, long seenZxid) {
        synchronized (watches) {
            ZnodeView view = znodes.view(access);
            if (!view.isGranted(path)) {
                // The client may still authenticate. Until then it gets no events for the path.
                watches.add(this, new Watches.Watch(mode, path));
                return;
            }
            Optional<Znode> node = view.find(path);
            missed(mode, node, seenZxid).ifPresentOrElse(
                    type -> listener
                            .fired(new ZnodeEvent(view.zxid(), type, path, node.map(Znode::acl).orElse(Acl.OPEN))),
                    () -> watches.add(this, new Watches.Watch(mode, path)));
        }
    }

    private static Optional<ZnodeEvent.Type> missed(Mode mode, Optional<Znode> node, long seenZxid) {
        if (node.isEmpty() && (mode == Mode.DATA || mode == Mode.CHILDREN)) {
            return Optional.of(ZnodeEvent.Type.DELETED);
        }
        return switch (mode) {
            case EXISTS -> node.map(_ -> ZnodeEvent.Type.CREATED);
            case DATA -> node.filter(one -> one.content().zxid() > seenZxid).map(_ -> ZnodeEvent.Type.DATA);
            case CHILDREN -> node.filter(one -> one.children().zxid() > seenZxid).map(_ -> ZnodeEvent.Type.CHILDREN);
            case PERSISTENT, RECURSIVE -> Optional.empty();
        };
    }

    /** Fails unless the path has a watch in one of these modes, and optionally removes those watches. */
    public void check(Set<Mode> modes, String path, boolean remove) {
        synchronized (watches) {
            watches.advance();
            List<Watches.Watch> found = modes.stream().map(mode -> new Watches.Watch(mode, path)).filter(set::contains)
                    .toList();
            ZnodeException.require(!found.isEmpty(), Reason.NO_WATCHER);
            if (remove) {
                found.forEach(watch -> watches.remove(this, watch));
            }
        }
    }

    /** Returns whether the client has a watch at this path that would report a new child to it. */
    public boolean watchesChildren(Access access, String path) {
        synchronized (watches) {
            return Stream.of(Mode.CHILDREN, Mode.PERSISTENT, Mode.RECURSIVE)
                    .anyMatch(mode -> set.contains(new Watches.Watch(mode, path)))
                    && access.isGranted(znodes.tree(), Tree.READ, path);
        }
    }

    /** Removes all watches. The listener is not called again. */
    public void close() {
        watches.detach(this);
    }
}
