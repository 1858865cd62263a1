package dev.roster.server.kv.znodes;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.Tree;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueWriter;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * The store layout of a namespace's tree, below {@code kv/<namespace>/zookeeper}. A path begins with its slash.
 *
 * <pre>
 * /PATH                   the data as it is; written only when a client writes it
 * !child/PARENT NUL NAME  the Znode, so that siblings are a range
 * !ephemeral/ID PATH      for each ephemeral znode; on no lease, since the parent has to change when it goes
 * !idle/PATH              for each container and each znode with a time to live
 * !journal                the events of the transaction that wrote it; read from the history
 * !journal/PAGE           further events of a very large transaction; deleted by the next one
 * !lease/ID               the hash of a session's password, on its lease; written again by each connection
 * !line/WRITER            see FairWriteLock
 * !parts/                 see LargeTxn
 * </pre>
 */
final class Layout {

    static final int VERSION = 1;

    /** The value of a marker key, of which only the existence matters. */
    static final Value MARK = new ValueWriter(VERSION).toValue();

    /** The built-in znodes that clients expect. Only the root can be changed, and is stored from then on. */
    static final Map<String, Znode> BUILT_IN = Map.of(Paths.ROOT, Znode.builtIn(1, Acl.OPEN), "/zookeeper",
            Znode.builtIn(2, Acl.READ_ONLY),
            "/zookeeper/config", Znode.builtIn(0, Acl.READ_ONLY), "/zookeeper/quota", Znode.builtIn(0, Acl.READ_ONLY));

    private static final int ID_DIGITS = 16;

    final Tree tree;
    final Key journal;
    final KeyRange sessions;
    final KeyRange ephemerals;
    final KeyRange idle;

    Layout(NamespaceName namespace) {
        tree = Tree.of(namespace, Tree.Kind.ZOOKEEPER);
        journal = tree.own("journal");
        sessions = KeyRange.prefix(tree.own("lease/"));
        ephemerals = KeyRange.prefix(tree.own("ephemeral/"));
        idle = KeyRange.prefix(tree.own("idle/"));
    }

    static boolean isReserved(String path) {
        return !path.equals(Paths.ROOT) && BUILT_IN.containsKey(path);
    }

    Key journalPage(int page) {
        return page == 0 ? journal : tree.own("journal/" + HexFormat.of().toHexDigits((byte) page));
    }

    Key data(String path) {
        return tree.stored(Key.of(path));
    }

    Key node(String path) {
        return tree.own(path.equals(Paths.ROOT)
                ? "child/"
                : "child/" + Paths.parent(path) + '\0' + path.substring(path.lastIndexOf('/') + 1));
    }

    KeyRange children(String path) {
        return KeyRange.prefix(tree.own("child/" + path + '\0'));
    }

    Key session(long id) {
        return sessions.from().concat(digits(id));
    }

    KeyRange ephemeralsOf(long session) {
        return KeyRange.prefix(ephemerals.from().concat(digits(session)));
    }

    /** Returns the key by which the {@link Reaper} finds a znode, if it has to. */
    Optional<Key> index(String path, Znode node) {
        return switch (node.birth().kind()) {
            case PERSISTENT -> Optional.empty();
            case EPHEMERAL -> Optional.of(ephemeralsOf(node.birth().owner()).from().concat(Key.of(path)));
            case CONTAINER, TTL -> Optional.of(idle.from().concat(Key.of(path)));
        };
    }

    Optional<Znode> find(ReadView view, String path) {
        return decode(path, view.find(node(path)));
    }

    static Optional<Znode> decode(String path, Optional<KeyValue> stored) {
        return stored.map(Znode::decode).or(() -> Optional.ofNullable(BUILT_IN.get(path)));
    }

    /** Returns what follows a prefix in one of its keys. */
    static String rest(KeyRange prefix, Key key) {
        return key.slice(prefix.from().size(), key.size()).utf8();
    }

    /** Returns the id of the session that follows a prefix in one of its keys. */
    static long sessionIn(KeyRange prefix, Key key) {
        return HexFormat.fromHexDigitsToLong(rest(prefix, key), 0, ID_DIGITS);
    }

    private static Key digits(long id) {
        return Key.of(HexFormat.of().toHexDigits(id));
    }
}
