package dev.roster.server.kv.znodes;

import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/**
 * Caches the children of znodes that have many, which all their watchers list after a change, and of those with many
 * deletions, such as locks and queues. A range scan passes all deleted keys still in the history, so a busy lock would
 * get slower with each turn. Thread-safe.
 */
final class ChildLists {

    /** The number of deleted children from which a list is cached. */
    static final int MIN_DELETED = 100;

    /** The number of children from which a list is cached. */
    static final int MIN_CHILDREN = 8;

    private static final int MAX_BYTES = 16 * 1024 * 1024;
    private static final int MAX_LIST_BYTES = MAX_BYTES / 4;
    private static final int ENTRY_BYTES = 512;

    /** Maximum size of a list that is updated on the calling thread. */
    private static final int MAX_UPDATED_BYTES = 128 * 1024;

    /** Maximum number of revisions replayed on the calling thread to update a list. */
    private static final int MAX_REVISIONS = 500;

    private final Store store;
    private final Layout layout;

    /** Guarded by this. In LRU order, most recent last. */
    private final SequencedMap<String, Known> known = new LinkedHashMap<>();
    private long bytes;

    private record Known(Revision revision, Znode parent, List<String> names, long bytes) {}

    ChildLists(Store store, Layout layout) {
        this.store = store;
        this.layout = layout;
    }

    /** Returns the stored children in a view, if the cache can supply them without a scan. */
    Optional<List<String>> find(ReadView view, String path, Znode parent) {
        Known list = isWorthCaching(parent) ? get(path).orElse(null) : null;
        if (list == null) {
            return Optional.empty();
        }
        if (list.parent.equals(parent)) {
            put(path, new Known(view.revision(), parent, list.names, list.bytes));
            return Optional.of(list.names);
        }
        Optional<List<String>> names = losesMany(parent) && list.bytes <= MAX_UPDATED_BYTES
                ? moved(list, view, path)
                : Optional.empty();
        names.ifPresent(found -> remember(view, path, parent, found));
        return names;
    }

    void remember(ReadView view, String path, Znode parent, List<String> names) {
        long size = ENTRY_BYTES + 2L * (path.length() + parent.acl().weight())
                + names.stream().mapToLong(name -> 48 + 2L * name.length()).sum();
        if (isWorthCaching(parent) && size <= MAX_LIST_BYTES) {
            put(path, new Known(view.revision(), parent, names, size));
        }
    }

    private static boolean isWorthCaching(Znode parent) {
        return parent.children().count() >= MIN_CHILDREN || losesMany(parent);
    }

    private static boolean losesMany(Znode parent) {
        return parent.children().created() - parent.children().count() >= MIN_DELETED;
    }

    /** The view may be older than the list, since many threads read. */
    private Optional<List<String>> moved(Known list, ReadView view, String path) {
        long from = Math.min(list.revision.value(), view.revision().value());
        long to = Math.max(list.revision.value(), view.revision().value());
        if (to - from > MAX_REVISIONS) {
            return Optional.empty();
        }
        KeyRange range = layout.children(path);
        Set<String> names = new TreeSet<>(list.names);
        try {
            store.viewAt(new Revision(to)).changes(range, new Revision(from), (_, events) -> {
                for (KeyEvent event : events) {
                    String name = Layout.rest(range, event.key());
                    view.find(event.key()).ifPresentOrElse(_ -> names.add(name), () -> names.remove(name));
                }
                return true;
            });
            return Optional.of(List.copyOf(names));
        } catch (RevisionCompactedException e) {
            return Optional.empty();
        }
    }

    private synchronized Optional<Known> get(String path) {
        return Optional.ofNullable(known.get(path));
    }

    private synchronized void put(String path, Known list) {
        Known replaced = known.putLast(path, list);
        bytes += list.bytes - (replaced == null ? 0 : replaced.bytes);
        while (bytes > MAX_BYTES) {
            bytes -= known.pollFirstEntry().getValue().bytes;
        }
    }
}
