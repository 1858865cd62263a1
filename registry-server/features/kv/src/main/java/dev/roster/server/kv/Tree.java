package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key space of one kind of client in one namespace. Key {@code k} is stored as {@code kv/<namespace>/<kind>/k} with
 * its value unchanged; the tree's internal keys are below {@code kv/<namespace>/<kind>!}. Immutable.
 */
public final class Tree {

    /** The role that reads and watches keys. */
    public static final Role READ = Role.READER;

    /** The role that writes keys and holds leases: applications keep their own state there, as they do in locks and queues. */
    public static final Role WRITE = Role.APPLICATION;

    private static final String ROOT = Lease.PUNCTUAL_PREFIX.utf8();
    private static final Key ZERO_BYTE = Key.of(new byte[1]);

    /** The kind of client that a tree serves. */
    public enum Kind {
        /** Roster's own keys, shared with etcd v3. */
        KEYS("keys"), ETCD_V2("etcd-v2"),

        CONSUL("consul"),
        /** The data of ZooKeeper's znodes. */
        ZOOKEEPER("zookeeper");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        /** Returns the public name, which is also part of stored keys. */
        public String label() {
            return label;
        }

        /** Parses a label; rejects unknown ones with {@link InvalidArgumentException}. */
        public static Kind parse(String label) {
            return Stream.of(values()).filter(kind -> kind.label.equals(label)).findFirst()
                    .orElseThrow(() -> new InvalidArgumentException("tree", label,
                            Stream.of(values()).map(Kind::label).collect(Collectors.joining(" or "))));
        }
    }

    private final NamespaceName namespace;
    private final Kind kind;
    private final String path;
    private final Key prefix;
    private final KeyRange range;

    private Tree(NamespaceName namespace, Kind kind) {
        this.namespace = namespace;
        this.kind = kind;
        this.path = ROOT + namespace + "/" + kind.label;
        this.prefix = Key.of(path + "/");
        this.range = KeyRange.prefix(prefix);
    }

    /** Returns a tree, whether it has keys or not. */
    public static Tree of(NamespaceName namespace, Kind kind) {
        return new Tree(namespace, kind);
    }

    /** Returns the tree of Roster's own keys. */
    public static Tree keys(NamespaceName namespace) {
        return of(namespace, Kind.KEYS);
    }

    /** Returns the trees of a namespace. */
    static List<Tree> allOf(NamespaceName namespace) {
        return Stream.of(Kind.values()).map(kind -> of(namespace, kind)).toList();
    }

    /** Returns the namespaces that have a key in any tree. */
    public static List<NamespaceName> namespaces(ReadView view) {
        List<NamespaceName> found = new ArrayList<>();
        KeyRange all = KeyRange.prefix(ROOT);
        List<KeyValue> next = view.read(all, 1).keys();
        while (!next.isEmpty()) {
            Key key = next.getFirst().key();
            int end = key.indexOf('/', ROOT.length());
            NamespaceName namespace = new NamespaceName(key.slice(ROOT.length(), end).utf8());
            if (allOf(namespace).stream().anyMatch(tree -> !view.read(tree.range, 1).keys().isEmpty())) {
                found.add(namespace);
            }
            Key beyond = Objects.requireNonNull(KeyRange.prefix(key.slice(0, end + 1)).to());
            next = view.read(new KeyRange(beyond, all.to()), 1).keys();
        }
        return found;
    }

    public NamespaceName namespace() {
        return namespace;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns whether a caller has a role on every key that a range of this tree can hold. */
    public boolean allows(Caller caller, Role needed, KeyRange keys) {
        return caller.mayKeys(needed, namespace, keys);
    }

    /** Denies access unless {@link #allows} holds. */
    public void require(Caller caller, Role needed, KeyRange keys) {
        caller.requireKeys(needed, namespace, keys);
    }

    /** Denies access to a caller that has the role on no key at all. */
    public void requireSomewhere(Caller caller, Role needed) {
        caller.requireSomewhere(needed, namespace, AccessScope.Kind.KV);
    }

    /** Rejects a revision before the one that the tree was compacted to, with {@link RevisionCompactedException}. */
    public void checkKept(ReadView view, long revision) {
        CompactionMark.of(view, this).check(revision);
    }

    /** Returns the tree's range in the store. */
    public KeyRange range() {
        return range;
    }

    /** Returns the store key of an internal record of the tree. No client can address it. */
    public Key own(String name) {
        return Key.of(path + "!" + name);
    }

    /** Returns whether the store has internal records of the tree, as it does once a protocol has written to it. */
    public boolean hasOwnKeys(ReadView view) {
        return !view.read(KeyRange.prefix(own("")), 1).keys().isEmpty();
    }

    /** Converts a key to a store key; rejects one that is too long with {@link InvalidArgumentException}. */
    public Key stored(Key key) {
        return prefix.concat(KeyLimits.checked(key));
    }

    /** Converts a range to store keys. It never reaches beyond the tree. */
    public KeyRange stored(KeyRange keys) {
        Key to = keys.to();
        return new KeyRange(bound(keys.from()), to == null ? range.to() : bound(to));
    }

    /** A bound that is longer than any key is replaced by the shortest one that has the same keys before it. */
    private Key bound(Key key) {
        return prefix.concat(
                key.size() > KeyLimits.MAX_KEY_BYTES ? key.slice(0, KeyLimits.MAX_KEY_BYTES).concat(ZERO_BYTE) : key);
    }

    /** Converts compares to store keys. */
    public List<Compare> stored(List<Compare> compares) {
        return compares.isEmpty()
                ? compares
                : compares.stream()
                        .map(one -> new Compare(stored(one.range()), one.field(), one.relation(), one.number(),
                                one.value()))
                        .toList();
    }

    /** Returns whether a store key belongs to this tree. */
    public boolean contains(Key stored) {
        return stored.startsWith(prefix);
    }

    /** Converts a store key of this tree to the key that clients see. */
    public Key relative(Key stored) {
        return stored.slice(prefix.size(), stored.size());
    }

    /** Converts a stored entry to the form that clients see. */
    public KeyValue relative(KeyValue stored) {
        return renamed(stored, relative(stored.key()));
    }

    /** Converts a store event to the form that clients see. */
    public KeyEvent relative(KeyEvent stored) {
        Key key = relative(stored.key());
        KeyValue current = stored.current();
        KeyValue previous = stored.previous();
        return new KeyEvent(key, current == null ? null : renamed(current, key),
                previous == null ? null : renamed(previous, key));
    }

    private static KeyValue renamed(KeyValue stored, Key key) {
        return new KeyValue(key, stored.value(), stored.created(), stored.modified(), stored.version(), stored.lease());
    }

    /** Returns the bytes of key and value that a client has written. */
    public long bytesOf(KeyValue stored) {
        return (long) stored.key().size() - prefix.size() + stored.value().size();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Tree that && path.equals(that.path);
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }

    @Override
    public String toString() {
        return kind.label + " in namespace " + namespace;
    }
}
