package dev.roster.server.kv.consul;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.Tree;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Reads the entries of a namespace from the local replica. Lists omit what the caller may not read. Thread-safe. */
public final class Entries {

    private final Store store;
    private final Layout layout;
    private final Tombstones tombstones;
    private final Scans scans;

    public Entries(Store store, NamespaceName namespace, Scans scans) {
        this.store = store;
        this.layout = new Layout(namespace);
        this.tombstones = new Tombstones(layout);
        this.scans = scans;
    }

    /** Finds an entry; the key must not be empty. */
    public IndexedRead<Entry> find(Caller caller, String key) {
        layout.tree.require(caller, Tree.READ, KeyRange.of(Key.of(Entry.checked(key))));
        ReadView view = store.view();
        Optional<Entry> entry = layout.find(view, key);
        long index = entry.map(Entry::modified).orElseGet(() -> tombstones.ofKey(view, key));
        return new IndexedRead<>(entry.stream().toList(), index, store, KeyRange.of(layout.values.key(key)),
                view.revision());
    }

    /** Lists the entries of a prefix in their order. */
    public IndexedRead<Entry> list(Caller caller, String prefix) {
        ReadView view = store.view();
        return scan(caller, view, prefix,
                new Gathering<>(stored -> layout.entry(view, stored),
                        entry -> entry.key().length() + entry.value().size()));
    }

    /** Lists the keys with a prefix, each cut after the first separator behind the prefix, if one is given. */
    public IndexedRead<String> names(Caller caller, String prefix, String separator) {
        return scan(caller, store.view(), prefix, new Gathering<>(stored -> {
            String key = layout.values.nameOf(stored.key());
            int at = separator.isEmpty() ? -1 : key.indexOf(separator, prefix.length());
            return at < 0 ? key : key.substring(0, at + separator.length());
        }, String::length));
    }

    private <T> IndexedRead<T> scan(Caller caller, ReadView view, String prefix, Gathering<T> gathering) {
        Tree tree = layout.tree;
        tree.requireSomewhere(caller, Tree.READ);
        List<KeyRange> visible = caller.allowedKeys(Tree.READ, tree.namespace(), Layout.granted(Entry.checked(prefix)));
        KeyRange range = layout.values.below(prefix);
        return Outcome.await(scans.run(view, List.of(range, layout.gone.below(prefix)), () -> {
            visible.forEach(part -> view.scan(tree.stored(part), gathering::add));
            long index = visible.isEmpty() ? 0 : Math.max(gathering.modified, tombstones.ofPrefix(view, prefix));
            return new IndexedRead<>(gathering.found, index, store, range, view.revision());
        }));
    }

    public Tree tree() {
        return layout.tree;
    }

    /** Returns a key's attributes at a revision. The calling code must have checked read access. */
    public Entry.Attributes attributesOf(KeyValue key, Revision at) {
        return layout.attributesOf(store.viewAt(at), key.key().utf8());
    }

    /** Bounds the number of tombstones. Call it periodically on one member. */
    public void mergeTombstones() {
        tombstones.merge(store);
    }

    /** Collects a response, dropping consecutive duplicates. */
    private static final class Gathering<T> {

        private final Function<KeyValue, T> reader;
        private final ToLongFunction<T> size;
        private final List<T> found = new ArrayList<>();
        private long bytes;
        private long modified;

        Gathering(Function<KeyValue, T> reader, ToLongFunction<T> size) {
            this.reader = reader;
            this.size = size;
        }

        boolean add(KeyValue stored) {
            modified = Math.max(modified, stored.modified().value());
            T item = reader.apply(stored);
            if (found.isEmpty() || !found.getLast().equals(item)) {
                found.add(item);
                bytes += size.applyAsLong(item);
                KeyLimits.checkAnswer(found.size(), bytes);
            }
            return true;
        }
    }
}
