package dev.roster.server.kv.consul;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.Tree;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The store layout of a namespace's tree, below {@code kv/<namespace>/consul}.
 *
 * <pre>
 * /KEY             the value as it is; written whenever the attributes are
 * !attributes/KEY  flags and lock, if it has any
 * !delay/KEY       on a lease, during the key's lock delay
 * !gone/KEY        see Tombstones
 * !cleared/PREFIX  see Tombstones
 * !session/ID      the terms of a session; on no lease, since it must be there until its locks are released
 * !lease/ID        there while the session lives, on its lease if it has one; KeyQuota counts it
 * !agent/NODE/ID   for a session whose !lease is WITH_AGENT: on a lease that the agent of its node renews
 * !held/ID         all keys that the session holds, and perhaps some that it has held; written with each new lock
 * !sessions        written whenever a session begins or ends
 * !query/ID        see StoredQueries
 * !queries         written whenever a query changes
 * !event/SLOT      see UserEvents
 * !events          written with each event, so that its version counts them
 * </pre>
 */
final class Layout {

    private static final int VERSION = 1;

    /** The value of a marker key, of which only the existence matters. */
    private static final Value MARK = new ValueWriter(VERSION).toValue();

    /** Marks a session that also needs its agent's key. */
    static final Value WITH_AGENT = new ValueWriter(VERSION).flag(true).toValue();

    final Tree tree;
    final Area values;
    final Area attributes;
    final Area delays;
    final Area gone;
    final Area cleared;
    final Area sessions;
    final Area alive;
    final Area agents;
    final Area held;
    final Key sessionsChanged;
    final Area queries;
    final Key queriesChanged;
    final Area events;
    final Key eventsChanged;

    /** The store keys that consist of a root and a name. */
    record Area(Key root) {

        Key key(String name) {
            return name.isEmpty() ? root : root.concat(Key.of(name));
        }

        KeyRange below(String prefix) {
            return KeyRange.prefix(key(prefix));
        }

        String nameOf(Key stored) {
            return stored.equals(root) ? "" : stored.slice(root.size(), stored.size()).utf8();
        }
    }

    Layout(NamespaceName namespace) {
        tree = Tree.of(namespace, Tree.Kind.CONSUL);
        values = new Area(tree.range().from());
        attributes = new Area(tree.own("attributes/"));
        delays = new Area(tree.own("delay/"));
        gone = new Area(tree.own("gone/"));
        cleared = new Area(tree.own("cleared/"));
        sessions = new Area(tree.own("session/"));
        alive = new Area(tree.own("lease/"));
        agents = new Area(tree.own("agent/"));
        held = new Area(tree.own("held/"));
        sessionsChanged = tree.own("sessions");
        queries = new Area(tree.own("query/"));
        queriesChanged = tree.own("queries");
        events = new Area(tree.own("event/"));
        eventsChanged = tree.own("events");
    }

    /** Returns the keys of a prefix as grants name them. */
    static KeyRange granted(String prefix) {
        return prefix.isEmpty() ? KeyRange.ALL : KeyRange.prefix(prefix);
    }

    Optional<Entry> find(ReadView view, String key) {
        return view.find(values.key(key)).map(stored -> entry(view, stored));
    }

    Entry entry(ReadView view, KeyValue stored) {
        String key = values.nameOf(stored.key());
        return new Entry(key, stored.value(), attributesOf(view, key), stored.created().value(),
                stored.modified().value());
    }

    Entry.Attributes attributesOf(ReadView view, String key) {
        return view.find(attributes.key(key)).map(Entry.Attributes::decode).orElse(Entry.Attributes.NONE);
    }

    /** Returns the keys by which a node's agent keeps sessions alive, named by session id. */
    Area agentOf(String node) {
        return new Area(agents.key(node.toLowerCase(Locale.ROOT) + "/"));
    }

    /** Returns the keys that a session holds. */
    List<String> heldBy(ReadView view, String session) {
        return view.find(held.key(session)).stream()
                .flatMap(stored -> new ValueReader(stored.value(), VERSION).texts("keys").stream())
                .filter(key -> attributesOf(view, key).session().equals(session)).toList();
    }

    Operation putHeld(String session, Collection<String> keys) {
        return put(held.key(session), new ValueWriter(VERSION).texts(keys).toValue());
    }

    /** Returns the operations that delete a key. */
    List<Operation> deletion(String key) {
        return List.of(delete(values.key(key)), delete(attributes.key(key)), mark(gone.key(key)));
    }

    /** Returns the operations that delete the keys with a prefix, except those that the same transaction puts. */
    List<Operation> clearing(String prefix, Collection<String> spared) {
        List<Operation> operations = new ArrayList<>();
        for (Area area : List.of(values, attributes)) {
            KeyRange rest = area.below(prefix);
            for (Key key : spared.stream().map(area::key).filter(rest::contains).sorted().toList()) {
                operations.add(new DeleteKeys(new KeyRange(rest.from(), key), false));
                rest = rest.after(key);
            }
            operations.add(new DeleteKeys(rest, false));
        }
        operations.add(mark(cleared.key(prefix)));
        return operations;
    }

    static Operation put(Key key, Value value) {
        return new PutKey(key, value).withoutPrevious();
    }

    static Operation mark(Key key) {
        return mark(key, LeaseId.NONE);
    }

    static Operation mark(Key key, LeaseId lease) {
        return new PutKey(key, MARK, lease, false);
    }

    static Operation delete(Key key) {
        return new DeleteKeys(key).withoutPrevious();
    }

    /** Returns the revision that last wrote a key of the store, 0 if it is absent. */
    static long modified(ReadView view, Key key) {
        return view.find(key).map(found -> found.modified().value()).orElse(0L);
    }

    /** Returns a guard that a store key is as in the view, present or absent. */
    static Compare unchanged(ReadView view, Key key) {
        return Compare.modifiedAt(key, new Revision(modified(view, key)));
    }
}
