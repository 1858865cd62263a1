package dev.roster.server.environment;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The kinds of keys that users put into a namespace. Writing one creates the environment. What the server notes by itself,
 * such as who reads an item, does not.
 */
public final class Content {

    /** In each of these, the name of the namespace follows the prefix. */
    private static final List<Key> PREFIXES = Stream
            .of("registry/", "config/head/", "config/staged/", "kv/", "security/application/", "config/changeset/",
                    "config/git/source/", "config/own-secret/", "config/secret-store/", "config/schema/",
                    "config/rules/", "config/history/", "config/rollout-policy/", "security/quota/",
                    "registry-hosts/", "coord/sessions/", "coord/counters/", "coord/queues/", "coord/semaphores/",
                    "namespace-labels/")
            .map(Key::of).toList();
    private static final Key GRANTS = Key.of("security/grant/");

    private Content() {}

    /** Returns the namespace of which a key is content; empty for any other key. */
    static Optional<NamespaceName> namespaceOf(Key key) {
        for (Key prefix : PREFIXES) {
            if (key.startsWith(prefix)) {
                return nameAt(key, prefix.size());
            }
        }
        return key.startsWith(GRANTS) ? nameAt(key, key.utf8().lastIndexOf('/') + 1) : Optional.empty();
    }

    /** Returns the name that begins at an offset of a key; empty if there is none, as in a grant on a pattern. */
    private static Optional<NamespaceName> nameAt(Key key, int from) {
        int slash = key.indexOf('/', from);
        int end = slash < 0 ? key.size() : slash;
        int colon = key.indexOf(':', from);
        end = colon < 0 ? end : Math.min(end, colon);
        String name = end == from ? "" : key.slice(from, end).utf8();
        return NamespaceName.isValid(name) ? Optional.of(new NamespaceName(name)) : Optional.empty();
    }

    /** Returns where a namespace's keys with a prefix can be. */
    public static Stream<KeyRange> ranges(Key prefix, NamespaceName namespace) {
        String start = prefix.utf8() + namespace;
        return Stream.of(KeyRange.of(Key.of(start)), KeyRange.prefix(start + '/'), KeyRange.prefix(start + ':'));
    }

    /** Returns the namespaces that have content. It reads about one key per kind and namespace, and all grants. */
    public static Set<NamespaceName> namespaces(ReadView view) {
        Set<NamespaceName> found = new TreeSet<>();
        view.scan(KeyRange.prefix(GRANTS), grant -> {
            namespaceOf(grant.key()).ifPresent(found::add);
            return true;
        });
        for (Key prefix : PREFIXES) {
            KeyRange rest = KeyRange.prefix(prefix);
            for (List<KeyValue> next = view.read(rest, 1).keys(); !next.isEmpty(); next = view.read(rest, 1).keys()) {
                Key key = next.getFirst().key();
                Optional<NamespaceName> name = nameAt(key, prefix.size());
                name.ifPresent(found::add);
                Key end = name.flatMap(one -> ranges(prefix, one).filter(range -> range.contains(key)).findAny())
                        .map(KeyRange::to).orElse(null);
                rest = end == null ? rest.after(key) : new KeyRange(end, rest.to());
            }
        }
        return found;
    }

    /** Returns whether a namespace has content, grants apart. */
    public static boolean exists(ReadView view, NamespaceName namespace) {
        return PREFIXES.stream().flatMap(prefix -> ranges(prefix, namespace))
                .anyMatch(range -> !view.read(range, 1).keys().isEmpty());
    }
}
