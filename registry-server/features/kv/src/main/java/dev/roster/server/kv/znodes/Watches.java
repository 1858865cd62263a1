package dev.roster.server.kv.znodes;

import dev.roster.server.kv.znodes.Watcher.Mode;
import dev.roster.server.kv.znodes.ZnodeException.Reason;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Watch.WatchListener;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All watches of this member. Views of the tree come only from {@link #advance}, which first fires the events up to
 * that view, so no client reads a change before its event. One lock guards all state; reading an unchanged replica
 * takes no lock.
 */
final class Watches implements WatchListener {

    private final Store store;
    private final Layout layout;
    private final KeyRange followed;
    private final long maxBytes;
    private final Map<Watch, Set<Watcher>> watchers = new HashMap<>();
    private final Map<Long, Watcher> bySession = new HashMap<>();
    private long bytes;
    private int count;
    private int recursive;
    private boolean following;
    private volatile Revision told = Revision.ZERO;

    record Watch(Mode mode, String path) {

        Watch {
            mode = mode == Mode.EXISTS ? Mode.DATA : mode;
        }

        /** Approximate memory use, including table entries. */
        int bytes() {
            return 300 + 2 * path.length();
        }
    }

    Watches(Store store, Layout layout, long maxBytes, MeterRegistry meters) {
        this.store = store;
        this.layout = layout;
        this.followed = new KeyRange(layout.journal, layout.sessions.to());
        this.maxBytes = maxBytes;
        Gauge.builder("roster.zookeeper.watches", this::count).description("Watches of znodes").register(meters);
        Gauge.builder("roster.zookeeper.sessions", this::sessions)
                .description("Sessions that are connected to this member").register(meters);
    }

    synchronized int count() {
        return count;
    }

    synchronized int sessions() {
        return bySession.size();
    }

    synchronized void attach(Watcher watcher) {
        ReadView view = advance();
        watcher.session.requireHeld(view.find(watcher.session.key()));
        if (!following) {
            // It lasts as long as the store.
            store.watch(List.of(followed), view.revision(), this);
            following = true;
        }
        bySession.put(watcher.session.id(), watcher);
    }

    synchronized void detach(Watcher watcher) {
        bySession.remove(watcher.session.id(), watcher);
        List.copyOf(watcher.set).forEach(watch -> remove(watcher, watch));
    }

    /** One connection gets at most half of the memory budget. */
    synchronized void add(Watcher watcher, Watch watch) {
        if (!watcher.set.contains(watch)) {
            ZnodeException.require(bytes < maxBytes && watcher.bytes < maxBytes / 2, Reason.QUOTA_EXCEEDED);
            watcher.set.add(watch);
            watchers.computeIfAbsent(watch, _ -> HashSet.newHashSet(1)).add(watcher);
            tally(watcher, watch, 1);
        }
    }

    synchronized void remove(Watcher watcher, Watch watch) {
        if (watcher.set.remove(watch)) {
            watchers.computeIfPresent(watch, (_, all) -> all.remove(watcher) && all.isEmpty() ? null : all);
            tally(watcher, watch, -1);
        }
    }

    private void tally(Watcher watcher, Watch watch, int sign) {
        count += sign;
        recursive += watch.mode == Mode.RECURSIVE ? sign : 0;
        bytes += (long) sign * watch.bytes();
        watcher.bytes += (long) sign * watch.bytes();
    }

    /** Returns the replica as it is now, after all its events were fired. */
    ReadView advance() {
        ReadView view = store.view();
        return view.revision().isAfter(told) ? catchUp() : view;
    }

    private synchronized ReadView catchUp() {
        ReadView view = store.view();
        try {
            if (!bySession.isEmpty()) {
                view.changes(followed, told, (_, changes) -> {
                    changes.forEach(this::tell);
                    return true;
                });
            }
        } catch (RevisionCompactedException e) {
            endAll();
        }
        told = view.revision();
        return view;
    }

    private void tell(KeyEvent change) {
        KeyValue current = change.current();
        if (layout.sessions.contains(change.key())) {
            Optional.ofNullable(bySession.get(Layout.sessionIn(layout.sessions, change.key()))).ifPresent(this::end);
        } else if (current != null && count > 0) {
            ZnodeEvent.decode(current).forEach(this::fire);
        }
    }

    /** A connection gets an event once, however many of its watches match. */
    private void fire(ZnodeEvent event) {
        String path = event.path();
        Set<Watcher> concerned = new HashSet<>(watchersOf(Mode.PERSISTENT, path));
        if (event.type() == ZnodeEvent.Type.CHILDREN || event.type() == ZnodeEvent.Type.DELETED) {
            concerned.addAll(take(Mode.CHILDREN, path));
        }
        if (event.type() != ZnodeEvent.Type.CHILDREN) {
            concerned.addAll(take(Mode.DATA, path));
            concerned.addAll(watchersOf(Mode.RECURSIVE, Paths.ROOT));
            for (String above = path; recursive > 0 && !above.equals(Paths.ROOT); above = Paths.parent(above)) {
                concerned.addAll(watchersOf(Mode.RECURSIVE, above));
            }
        }
        concerned.forEach(watcher -> watcher.listener.fired(event));
    }

    private Set<Watcher> watchersOf(Mode mode, String path) {
        return watchers.getOrDefault(new Watch(mode, path), Set.of());
    }

    private List<Watcher> take(Mode mode, String path) {
        List<Watcher> taken = List.copyOf(watchersOf(mode, path));
        taken.forEach(watcher -> remove(watcher, new Watch(mode, path)));
        return taken;
    }

    private void end(Watcher watcher) {
        detach(watcher);
        watcher.listener.ended();
    }

    /** The clients reconnect and report the last zxid they saw. */
    private void endAll() {
        List.copyOf(bySession.values()).forEach(this::end);
    }

    @Override
    public void onEvents(Revision revision, List<KeyEvent> events) {
        advance();
    }

    @Override
    public synchronized void onCompacted(Revision oldest) {
        following = false;
        endAll();
    }
}
