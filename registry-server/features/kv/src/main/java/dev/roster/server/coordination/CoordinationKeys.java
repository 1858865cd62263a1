package dev.roster.server.coordination;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.coordination.ClaimTarget.ClaimKind;
import dev.roster.server.coordination.Counters.CounterKey;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.Locale;

/** The store keys of coordination; see the package documentation. */
final class CoordinationKeys {
    private static final String ROOT = "coord/";

    /** Sorts before every character of a name, so the order of keys is that of names. */
    private static final char BEFORE_CLAIM = '!';

    private CoordinationKeys() {}

    static Key of(NamespaceName namespace, SessionId session) {
        return Key.of(ROOT + "sessions/" + namespace + '/' + session);
    }

    static KeyRange sessions(NamespaceName namespace) {
        return KeyRange.prefix(ROOT + "sessions/" + namespace + '/');
    }

    /** Returns the range of all sessions. */
    static KeyRange sessions() {
        return KeyRange.prefix(ROOT + "sessions/");
    }

    static Key of(ClaimTarget target, ClaimId claim) {
        return Key.of(prefix(target) + claim);
    }

    /** Returns the key that holds a semaphore's limit. It sorts before the keys of the claims. */
    static Key definition(ClaimTarget target) {
        return Key.of(prefix(target));
    }

    /** Returns the range of a target's definition and all its claims. */
    static KeyRange all(ClaimTarget target) {
        return KeyRange.prefix(prefix(target));
    }

    static KeyRange claims(ClaimTarget target) {
        return all(target).after(definition(target));
    }

    /** Returns the range of everything of a kind in a namespace whose name begins with a text. */
    static KeyRange all(ClaimKind kind, NamespaceName namespace, String prefix) {
        return KeyRange.prefix(folder(kind, namespace) + prefix);
    }

    /** Parses the target from the key of a claim or definition. */
    static ClaimTarget target(ClaimKind kind, NamespaceName namespace, Key key) {
        String rest = key.utf8().substring(folder(kind, namespace).length());
        return new ClaimTarget(kind, namespace, new ObjectName(rest.substring(0, rest.indexOf(BEFORE_CLAIM))));
    }

    static ClaimId claim(Key key) {
        String text = key.utf8();
        return new ClaimId(text.substring(text.indexOf(BEFORE_CLAIM) + 1));
    }

    static Key of(CounterKey counter) {
        return Key.of(ROOT + "counters/" + counter.namespace() + '/' + counter.name());
    }

    static KeyRange counters(NamespaceName namespace) {
        return KeyRange.prefix(ROOT + "counters/" + namespace + '/');
    }

    /** Returns the range of the counters of a namespace whose name begins with a text. */
    static KeyRange counters(NamespaceName namespace, String prefix) {
        return KeyRange.prefix(ROOT + "counters/" + namespace + '/' + prefix);
    }

    /** Returns the range of the queues of a namespace whose name begins with a text, with their items. */
    static KeyRange queues(NamespaceName namespace, String prefix) {
        return KeyRange.prefix(ROOT + "queues/" + namespace + '/' + prefix);
    }

    /** Parses the counter or queue name from a key. */
    static ObjectName name(Key key) {
        String text = key.utf8();
        int end = text.indexOf(BEFORE_CLAIM);
        return new ObjectName(text.substring(text.lastIndexOf('/') + 1, end < 0 ? text.length() : end));
    }

    /** Returns the key of a queue's definition. It sorts before the keys of the items. */
    static Key definition(QueueKey queue) {
        return Key.of(prefix("queues/", queue));
    }

    /** Returns the range of the definition of a queue and all its items. */
    static KeyRange all(QueueKey queue) {
        return KeyRange.prefix(prefix("queues/", queue));
    }

    static KeyRange items(QueueKey queue) {
        return all(queue).after(definition(queue));
    }

    /** Returns the key of an item; the order of keys is that of the numbers. */
    static Key item(QueueKey queue, long id) {
        return Key.of(prefix("queues/", queue) + number(id));
    }

    /** Reads the number of an item from its key. */
    static long item(Key key) {
        String text = key.utf8();
        return Long.parseLong(text.substring(text.indexOf(BEFORE_CLAIM) + 1));
    }

    /** Returns the key that exists while a session has taken an item. */
    static Key taking(QueueKey queue, long id) {
        return Key.of(prefix("takings/", queue) + number(id));
    }

    static KeyRange takings(QueueKey queue) {
        return KeyRange.prefix(prefix("takings/", queue));
    }

    static Key of(BarrierKey barrier) {
        return Key.of(ROOT + "barriers/" + barrier.namespace() + '/' + barrier.name());
    }

    static KeyRange barriers(NamespaceName namespace) {
        return KeyRange.prefix(ROOT + "barriers/" + namespace + '/');
    }

    /** Returns the range of the barriers of a namespace whose name begins with a text. */
    static KeyRange barriers(NamespaceName namespace, String prefix) {
        return KeyRange.prefix(ROOT + "barriers/" + namespace + '/' + prefix);
    }

    static BarrierKey barrier(NamespaceName namespace, Key key) {
        String text = key.utf8();
        return new BarrierKey(namespace, new ObjectName(text.substring(text.lastIndexOf('/') + 1)));
    }

    static Key of(BarrierKey barrier, ArrivalId arrival) {
        return Key.of(prefix(barrier) + arrival);
    }

    static KeyRange arrivals(BarrierKey barrier) {
        return KeyRange.prefix(prefix(barrier));
    }

    static ArrivalId arrival(Key key) {
        String text = key.utf8();
        return new ArrivalId(text.substring(text.indexOf(BEFORE_CLAIM) + 1));
    }

    private static String prefix(BarrierKey barrier) {
        return ROOT + "arrivals/" + barrier.namespace() + '/' + barrier.name() + BEFORE_CLAIM;
    }

    private static String prefix(String folder, QueueKey queue) {
        return ROOT + folder + queue.namespace() + '/' + queue.name() + BEFORE_CLAIM;
    }

    private static String number(long id) {
        return String.format(Locale.ROOT, "%019d", id);
    }

    /** The claims of a kind in all namespaces. */
    static KeyRange all(ClaimKind kind) {
        return KeyRange.prefix(ROOT + kind.label() + "s/");
    }

    /** Returns the namespace of a claim's key. */
    static NamespaceName namespace(Key key) {
        return new NamespaceName(key.utf8().split("/", 4)[2]);
    }

    private static String folder(ClaimKind kind, NamespaceName namespace) {
        return ROOT + kind.label() + "s/" + namespace + '/';
    }

    private static String prefix(ClaimTarget target) {
        return folder(target.kind(), target.namespace()) + target.name() + BEFORE_CLAIM;
    }
}
