package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyWatch.Change;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys of any tree from the local replica. Lists omit what the caller may not read. They may block on the
 * scan executor, so do not call this on an event loop.
 */
public final class KeyBrowser {

    private final Store store;
    private final KeyQuota quota;
    private final Scans scans;

    /**
     * The history of a key.
     *
     * @param changes the newest first, with one event each
     * @param more whether older ones are kept
     * @param oldest the oldest readable revision; the last change may just be the key's state at that revision
     */
    public record History(List<Change> changes, boolean more, Revision oldest) {}

    /** How many keys a caller sees in a tree, the bytes of these keys and their values, and how many of them have a lease. */
    public record TreeSize(Tree.Kind kind, long keys, long bytes, long leased) {}

    public KeyBrowser(Store store, KeyQuota quota, Scans scans) {
        this.store = store;
        this.quota = quota;
        this.scans = scans;
    }

    /** Returns a key, now or at a revision. */
    public Optional<KeyValue> find(Caller caller, Tree tree, Key key, @Nullable Revision at) {
        tree.require(caller, Tree.READ, KeyRange.of(key));
        return CompactionMark.viewAt(store, store.view(), tree, at).find(tree.stored(key)).map(tree::relative);
    }

    /** Returns a page of keys and directories. */
    public KeyPage list(Caller caller, Tree tree, KeyListing listing) {
        return list(caller, tree, listing, _ -> true);
    }

    /** Returns a page of only the keys that match a filter. */
    public KeyPage list(Caller caller, Tree tree, KeyListing listing, Predicate<KeyValue> filter) {
        tree.requireSomewhere(caller, Tree.READ);
        ReadView view = CompactionMark.viewAt(store, store.view(), tree, listing.at());
        ListingRun run = new ListingRun(tree, view, listing, visibleTo(caller, tree).and(filter));
        return Outcome.await(scans.run(view, List.of(tree.stored(listing.range())), run::run));
    }

    private static Predicate<KeyValue> visibleTo(Caller caller, Tree tree) {
        return tree.allows(caller, Tree.READ, KeyRange.ALL)
                ? _ -> true
                : key -> tree.allows(caller, Tree.READ, KeyRange.of(key.key()));
    }

    /**
     * Returns a page of the changes of a key, as far as they are kept.
     *
     * @param before the revision of the last change of the page before; null for the first page
     */
    public History history(Caller caller, Tree tree, Key key, @Nullable Revision before, int limit) {
        tree.require(caller, Tree.READ, KeyRange.of(key));
        InvalidArgumentException.checkRange("limit", limit, 1, KeyListing.MAX_LIMIT);
        ReadView view = store.view();
        long mark = CompactionMark.of(view, tree).revision();
        List<Change> found = new ArrayList<>();
        Revision kept = view.history(tree.stored(key), (revision, events) -> {
            KeyEvent event = tree.relative(events.getFirst());
            boolean cut = revision.value() <= mark;
            if ((before == null || before.isAfter(revision)) && (!cut || event.current() != null)) {
                found.add(new Change(revision, List.of(cut ? new KeyEvent(key, event.current(), null) : event)));
            }
            return !cut && found.size() <= limit;
        });
        int shown = 0;
        for (long bytes = 0; shown < Math.min(limit, found.size()) && bytes < KeyPage.FULL_BYTES; shown++) {
            KeyValue current = found.get(shown).events().getFirst().current();
            bytes += key.size() + (current == null ? 0 : current.value().size());
        }
        return new History(List.copyOf(found.subList(0, shown)), shown < found.size(),
                new Revision(Math.max(mark, kept.value())));
    }

    /** Returns all trees of a namespace, empty ones too. */
    public List<TreeSize> trees(Caller caller, NamespaceName namespace) {
        return Tree.allOf(namespace).stream().map(tree -> sizeOf(caller, tree)).toList();
    }

    private TreeSize sizeOf(Caller caller, Tree tree) {
        tree.requireSomewhere(caller, Tree.READ);
        return tree.allows(caller, Tree.READ, KeyRange.ALL)
                ? quota.sizeOf(tree)
                : sizeOf(caller, tree, KeyRange.ALL, store.view());
    }

    /** Counts the keys with a prefix (all if null), now or at a revision. */
    public long count(Caller caller, Tree tree, @Nullable Key prefix, @Nullable Revision at) {
        tree.requireSomewhere(caller, Tree.READ);
        ReadView view = CompactionMark.viewAt(store, store.view(), tree, at);
        return sizeOf(caller, tree, prefix == null ? KeyRange.ALL : KeyRange.prefix(prefix), view).keys();
    }

    private TreeSize sizeOf(Caller caller, Tree tree, KeyRange range, ReadView view) {
        List<KeyRange> visible = caller.allowedKeys(Tree.READ, tree.namespace(), range).stream().map(tree::stored)
                .toList();
        return Outcome.await(scans.run(view, visible, () -> {
            TreeCounts tally = new TreeCounts(tree);
            visible.forEach(part -> tally.count(view, part));
            return tally.size();
        }));
    }

    /** Returns the time to live that the lease of a key was granted with; empty if it has none. */
    public Optional<Duration> ttlOf(KeyValue key) {
        return store.findLease(key.lease()).map(Lease::ttl);
    }
}
