package dev.roster.server.kv.etcd2;

import dev.roster.server.kv.etcd2.NodeException.Reason;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Watch;
import dev.roster.server.store.Watch.WatchListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * This member's copy of the latest events, and the watches that read it. From the first watch on, a single store watch
 * keeps it current, so each event is decoded once and wakes only the watches on its path. One lock guards all state.
 */
final class EventWindow implements WatchListener, AutoCloseable {

    private final Store store;
    private final NodeKeys keys;
    private final NavigableMap<Long, Committed> events = new TreeMap<>();
    private final NavigableMap<String, Set<Reader>> readers = new TreeMap<>();
    private TreeHead head = TreeHead.EMPTY;
    private @Nullable Watch feed;

    private record Committed(NodeEvent event, Revision revision) {}

    EventWindow(Store store, NodeKeys keys) {
        this.store = store;
        this.keys = keys;
    }

    synchronized NodeWatch open(NodeWatch.Scope scope, NodeAccess access, Runnable ready) {
        ReadView view = store.view();
        if (feed == null) {
            feed = store.watch(List.of(KeyRange.of(keys.head())), view.revision(), this);
        }
        catchUp(view);
        long since = scope.since() == 0 ? head.index() + 1 : scope.since();
        if (since < head.oldest()) {
            throw cleared(since);
        }
        Reader reader = new Reader(scope, access, ready, since);
        readers.computeIfAbsent(scope.path().text(), _ -> new LinkedHashSet<>()).add(reader);
        return reader;
    }

    synchronized int watches() {
        return readers.values().stream().mapToInt(Set::size).sum();
    }

    @Override
    public synchronized void onEvents(Revision revision, List<KeyEvent> changes) {
        catchUp(store.view());
    }

    /** The store was restored, or this member was far behind. The next watch starts the feed again. */
    @Override
    public synchronized void onCompacted(Revision oldest) {
        feed = null;
        forget();
    }

    @Override
    public void close() {
        Watch ended;
        synchronized (this) {
            ended = feed;
        }
        // Outside the lock, since it waits for a call of the listener.
        if (ended != null) {
            ended.close();
        }
    }

    private void catchUp(ReadView present) {
        try {
            viewsUpTo(present).forEach(this::takeIn);
        } catch (RevisionCompactedException e) {
            forget();
            takeIn(store.view());
        }
    }

    /** Returns views that together hold all new events: more than one if the ring has wrapped since the last call. */
    private Deque<ReadView> viewsUpTo(ReadView present) {
        Deque<ReadView> views = new ArrayDeque<>(List.of(present));
        long oldest = TreeView.of(keys, present).head().oldest();
        while (!readers.isEmpty() && oldest > head.index() + 1) {
            // No batch fills the window, so the window at the oldest event's revision reaches further back.
            views.push(store.viewAt(views.getFirst().find(keys.event(oldest)).orElseThrow().modified()));
            oldest = TreeView.of(keys, views.getFirst()).head().oldest();
        }
        return views;
    }

    private void takeIn(ReadView view) {
        TreeHead shown = TreeView.of(keys, view).head();
        if (shown.index() < head.index()) {
            forget();
        }
        for (long index = Math.max(head.index() + 1, shown.oldest()); index <= shown.index(); index++) {
            KeyValue slot = view.find(keys.event(index)).orElseThrow();
            Committed committed = new Committed(NodeRecords.event(slot.value()), slot.modified());
            events.put(index, committed);
            wake(committed);
        }
        events.headMap(shown.oldest()).clear();
        head = shown;
    }

    private void wake(Committed committed) {
        NodePath path = committed.event().node().path();
        List<Reader> near = new ArrayList<>(readers.getOrDefault(path.text(), Set.of()));
        path.ancestors().forEach(ancestor -> near.addAll(readers.getOrDefault(ancestor.text(), Set.of())));
        if (committed.event().removesDirectory()) {
            readers.subMap(path.below(), path.text() + (char) ('/' + 1)).values().forEach(near::addAll);
        }
        for (Reader reader : near) {
            if (reader.idle && committed.event().index() >= reader.next && reader.wants(committed)) {
                reader.resumeAt(committed.event().index());
            }
        }
    }

    /** Ends all watches, since they may have missed events. */
    private void forget() {
        readers.values().forEach(ofPath -> ofPath.forEach(reader -> reader.resumeAt(0)));
        readers.clear();
        events.clear();
        head = TreeHead.EMPTY;
    }

    private NodeException cleared(long wanted) {
        return new NodeException(Reason.HISTORY_CLEARED, "[" + head.oldest() + "/" + wanted + "]", head.index());
    }

    private final class Reader implements NodeWatch {

        private final Scope scope;
        private final NodeAccess access;
        private final Runnable ready;
        private final long opened = head.index();

        /** The first index not yet examined. While the reader is idle, {@link #wake} examines events for it. */
        private long next;

        private boolean idle;

        Reader(Scope scope, NodeAccess access, Runnable ready, long since) {
            this.scope = scope;
            this.access = access;
            this.ready = ready;
            this.next = since;
        }

        @Override
        public long opened() {
            return opened;
        }

        @Override
        public Optional<NodeEvent> poll() {
            synchronized (EventWindow.this) {
                if (idle) {
                    return Optional.empty();
                }
                if (next < head.oldest()) {
                    throw cleared(next);
                }
                for (Committed committed : events.tailMap(next).values()) {
                    next = committed.event().index() + 1;
                    if (wants(committed)) {
                        return Optional.of(committed.event());
                    }
                }
                idle = true;
                return Optional.empty();
            }
        }

        @Override
        public void close() {
            synchronized (EventWindow.this) {
                idle = true;
                Set<Reader> ofPath = readers.get(scope.path().text());
                if (ofPath != null && ofPath.remove(this) && ofPath.isEmpty()) {
                    readers.remove(scope.path().text());
                }
            }
        }

        void resumeAt(long index) {
            next = index;
            idle = false;
            ready.run();
        }

        /**
         * As in etcd, past events are filtered less: they include hidden nodes, and removals of directories that never
         * held the watched node.
         */
        boolean wants(Committed committed) {
            NodeEvent event = committed.event();
            NodePath path = event.node().path();
            boolean past = event.index() <= opened;
            if (event.refresh()) {
                return false;
            }
            if (path.equals(scope.path())) {
                return access.allows(event.node().directory())
                        && (event.previous() == null || access.allows(event.previous().directory()));
            }
            if (path.isBelow(scope.path())) {
                return scope.recursive() && (past || !path.isHiddenFrom(scope.path()));
            }
            return event.removesDirectory() && scope.path().isBelow(path)
                    && (past || mayHaveExisted(committed.revision()));
        }

        private boolean mayHaveExisted(Revision until) {
            try {
                return store.viewAt(new Revision(until.value() - 1)).find(keys.entry(scope.path())).isPresent();
            } catch (RevisionCompactedException e) {
                return true;
            }
        }
    }
}
