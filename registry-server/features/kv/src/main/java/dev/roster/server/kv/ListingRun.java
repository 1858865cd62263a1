package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.KeyPage.Entry;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyQuery;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds a page in one scan, keeping one entry more than the limit. In key order, the scan ends with the page. */
final class ListingRun {

    private final Tree tree;
    private final ReadView view;
    private final KeyListing listing;
    private final Predicate<KeyValue> visible;
    private final Comparator<Entry> order;
    private final @Nullable Entry after;
    private final TreeSet<Entry> first;

    private @Nullable Key directory;
    private long inDirectory;
    private Revision modified = Revision.ZERO;

    ListingRun(Tree tree, ReadView view, KeyListing listing, Predicate<KeyValue> visible) {
        this.tree = tree;
        this.view = view;
        this.listing = listing;
        this.visible = visible;
        this.order = comparator(listing.order());
        this.first = new TreeSet<>(order);
        Key last = listing.after();
        this.after = last == null ? null : entryOf(last);
    }

    private static Comparator<Entry> comparator(KeyQuery.Order order) {
        Comparator<Entry> byName = Comparator.comparing(Entry::name);
        if (order.field() == KeyQuery.Field.KEY) {
            return order.descending() ? byName.reversed() : byName;
        }
        return Comparator.comparing(Entry::key, Comparator.nullsFirst(order.comparator())).thenComparing(byName);
    }

    /** A cursor must not name a key hidden from the caller, since the page's start would leak its sort value. */
    private Entry entryOf(Key name) {
        if (listing.order().field() == KeyQuery.Field.KEY || listing.directoryOf(name) != null) {
            return new Entry(name, null, 0, Revision.ZERO);
        }
        return view.find(tree.stored(name)).map(tree::relative).filter(visible)
                .map(key -> new Entry(name, key, 1, key.modified()))
                .orElseThrow(() -> new InvalidArgumentException("cursor", name, "the value from the previous page"));
    }

    KeyPage run() {
        boolean inKeyOrder = listing.order().equals(KeyQuery.Order.BY_KEY);
        KeyRange range = inKeyOrder && after != null ? listing.range().after(after.name()) : listing.range();
        view.scan(tree.stored(range), stored -> {
            meet(tree.relative(stored));
            return !inKeyOrder || first.size() <= listing.limit();
        });
        endDirectory();

        List<Entry> page = new ArrayList<>();
        long bytes = 0;
        while (!first.isEmpty() && page.size() < listing.limit() && bytes < KeyPage.FULL_BYTES) {
            Entry entry = first.removeFirst();
            KeyValue key = entry.key();
            page.add(entry);
            bytes += entry.name().size() + (key == null ? 0 : key.value().size());
        }
        return new KeyPage(page, !first.isEmpty(), view.revision());
    }

    private void meet(KeyValue key) {
        if (!visible.test(key)) {
            return;
        }
        if (directory == null || !key.key().startsWith(directory)) {
            endDirectory();
            directory = listing.directoryOf(key.key());
        }
        modified = key.modified().isAfter(modified) ? key.modified() : modified;
        // A directory of etcd v2 is a key itself, so that it may be empty.
        if (listing.directories() && tree.kind() == Tree.Kind.ETCD_V2
                && key.key().indexOf('/', key.key().size() - 1) >= 0) {
            return;
        }
        if (directory == null) {
            offer(new Entry(key.key(), key, 1, key.modified()));
        } else {
            inDirectory++;
        }
    }

    private void endDirectory() {
        if (directory != null) {
            offer(new Entry(directory, null, inDirectory, modified));
        }
        inDirectory = 0;
        modified = Revision.ZERO;
    }

    private void offer(Entry entry) {
        if (after == null || order.compare(entry, after) > 0) {
            first.add(entry);
            if (first.size() > listing.limit() + 1) {
                first.removeLast();
            }
        }
    }
}
