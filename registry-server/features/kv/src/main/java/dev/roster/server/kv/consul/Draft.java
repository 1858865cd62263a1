package dev.roster.server.kv.consul;

import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Uncommitted changes on top of a view. A store transaction compares first and writes each key once, so a draft keeps
 * the net result plus a compare for everything it has read. Blind writes are not compared, so writers of one key do not
 * conflict.
 */
final class Draft {

    /** Placeholder revision of uncommitted entries. */
    static final long PENDING = -1;

    private final Layout layout;
    private final ReadView view;
    private final Set<Compare> compares = new LinkedHashSet<>();
    private final Map<String, Entry> written = new TreeMap<>();
    private final Set<String> deleted = new TreeSet<>();

    /** Prefixes, none of which begins with another. */
    private final Set<String> cleared = new TreeSet<>();

    Draft(Layout layout, ReadView view) {
        this.layout = layout;
        this.view = view;
    }

    /** Reads a key of the store that the draft does not change. */
    Optional<KeyValue> depend(Key stored) {
        compares.add(Layout.unchanged(view, stored));
        return view.find(stored);
    }

    Optional<Entry> read(String key) {
        if (!isChanged(key)) {
            depend(layout.values.key(key));
        }
        return peek(key);
    }

    private Optional<Entry> peek(String key) {
        return isChanged(key) ? Optional.ofNullable(written.get(key)) : layout.find(view, key);
    }

    private boolean isChanged(String key) {
        return written.containsKey(key) || deleted.contains(key) || isCleared(key);
    }

    private boolean isCleared(String key) {
        return cleared.stream().anyMatch(key::startsWith);
    }

    /** Reads the keys with a prefix, in order. A compare cannot see a deleted key, but it sees the tombstone. */
    Collection<Entry> readTree(String prefix) {
        Stream.of(layout.values.below(prefix), layout.gone.below(prefix), layout.cleared.below(""))
                .forEach(this::expectNoPuts);
        Map<Key, Entry> found = new TreeMap<>();
        Stream.concat(
                view.read(layout.values.below(prefix), Integer.MAX_VALUE).keys().stream()
                        .map(stored -> layout.entry(view, stored)).filter(entry -> !isChanged(entry.key())),
                written.values().stream().filter(entry -> entry.key().startsWith(prefix)))
                .forEach(entry -> found.put(Key.of(entry.key()), entry));
        return found.values();
    }

    private void expectNoPuts(KeyRange range) {
        compares.add(new Compare(range, Compare.Field.MODIFIED, Compare.Relation.LESS, view.revision().next().value(),
                null));
    }

    /** Skips no-op writes, so that jobs that copy the same configuration every minute wake no watchers. */
    Entry write(String key, Value value, UnaryOperator<Entry.Attributes> change) {
        Optional<Entry> before = peek(key);
        Entry.Attributes attributes = change.apply(before.map(Entry::attributes).orElse(Entry.Attributes.NONE));
        if (before.filter(entry -> entry.value().equals(value) && entry.attributes().equals(attributes)).isPresent()) {
            return read(key).orElseThrow();
        }
        depend(layout.attributes.key(key));
        Entry entry = new Entry(key, value, attributes, before.map(Entry::created).orElse(PENDING), PENDING);
        deleted.remove(key);
        written.put(key, entry);
        return entry;
    }

    void delete(String key) {
        if (peek(key).isPresent()) {
            written.remove(key);
            deleted.add(key);
        } else if (!isChanged(key)) {
            depend(layout.values.key(key));
        }
    }

    void deleteTree(String prefix) {
        written.keySet().removeIf(key -> key.startsWith(prefix));
        if (view.read(layout.values.below(prefix), 1).keys().isEmpty()) {
            expectNoPuts(layout.values.below(prefix));
        } else if (!isCleared(prefix)) {
            cleared.removeIf(other -> other.startsWith(prefix));
            cleared.add(prefix);
        }
    }

    boolean changesNothing() {
        return written.isEmpty() && deleted.isEmpty() && cleared.isEmpty();
    }

    /** Checks the puts against the quota. Deletes free space only for later transactions. */
    void admit(KeyQuota quota) {
        long keys = 0;
        long bytes = 0;
        for (Entry entry : written.values()) {
            Optional<KeyValue> before = view.find(layout.values.key(entry.key()));
            keys += before.isEmpty() ? 1 : 0;
            bytes += (long) Key.of(entry.key()).size() + entry.value().size()
                    - before.map(layout.tree::bytesOf).orElse(0L);
        }
        quota.admit(layout.tree.namespace(), keys, bytes);
    }

    Txn toTxn() {
        List<Operation> operations = new ArrayList<>();
        cleared.forEach(prefix -> operations.addAll(layout.clearing(prefix, written.keySet())));
        deleted.forEach(key -> operations.addAll(layout.deletion(key)));
        Set<String> locking = new TreeSet<>();
        written.forEach((key, entry) -> {
            Entry.Attributes before = layout.attributesOf(view, key);
            Entry.Attributes after = entry.attributes();
            operations.add(Layout.put(layout.values.key(key), entry.value()));
            if (!after.equals(before)) {
                operations.add(Layout.put(layout.attributes.key(key), after.encode()));
            }
            if (!after.session().isEmpty() && !after.session().equals(before.session())) {
                locking.add(after.session());
            }
        });
        locking.forEach(session -> operations.add(noteLocks(session)));
        return new Txn(List.copyOf(compares), operations, List.of());
    }

    /** Ending a session compares this list, so it misses no lock. */
    private Operation noteLocks(String session) {
        depend(layout.held.key(session));
        List<String> held = Stream.concat(layout.heldBy(view, session).stream(), written.keySet().stream()).distinct()
                .filter(key -> peek(key).filter(entry -> entry.attributes().session().equals(session)).isPresent())
                .toList();
        KeyLimits.checkMost("session", held.size(), Session.MAX_LOCKS, " locks");
        return layout.putHeld(session, held);
    }
}
