package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the items of a namespace by their name in any case. It also knows names that are deleted or only have details,
 * so callers check what exists. Checks no access. Thread-safe.
 */
public final class ItemSpellings {

    private final NamespaceName namespace;

    // Guarded by this. A map is never changed once it is assigned.
    private Map<String, List<ItemKey>> byLowerCase = Map.of();
    private Revision revision = Revision.ZERO;

    public ItemSpellings(NamespaceName namespace) {
        this.namespace = namespace;
    }

    /** Returns the name as given, then in lower case, then in all other known spellings. */
    public Stream<ItemKey> of(ReadView view, ItemName name) {
        String lower = lowerCase(name);
        return Stream.concat(Stream.of(name, new ItemName(lower)).map(one -> new ItemKey(namespace, one)),
                names(view).getOrDefault(lower, List.of()).stream()).distinct();
    }

    /** Returns all known names, in no order. */
    public Stream<ItemKey> all(ReadView view) {
        return names(view).values().stream().flatMap(List::stream);
    }

    static String lowerCase(ItemName name) {
        return name.value().toLowerCase(Locale.ROOT);
    }

    /** The names of a later revision include those of an earlier one. */
    private synchronized Map<String, List<ItemKey>> names(ReadView view) {
        if (view.revision().isAfter(revision)) {
            KeyRange heads = ConfigKeys.heads(namespace, "");
            KeyRange details = ConfigKeys.details(namespace);
            if (!view.isUnchanged(heads, revision) || !view.isUnchanged(details, revision)) {
                Stream<Key> items = Stream.concat(keys(view, heads), keys(view, ConfigKeys.deletions(namespace, "")));
                byLowerCase = Stream
                        .concat(items.map(ConfigKeys::readHead), keys(view, details).map(ConfigKeys::readDetails))
                        .distinct().collect(Collectors.groupingBy(item -> lowerCase(item.name())));
            }
            revision = view.revision();
        }
        return byLowerCase;
    }

    private static Stream<Key> keys(ReadView view, KeyRange range) {
        return view.read(range, Integer.MAX_VALUE).keys().stream().map(KeyValue::key);
    }
}
