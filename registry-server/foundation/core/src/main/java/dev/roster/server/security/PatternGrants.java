package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespacePattern;
import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.environment.Environment;
import dev.roster.server.store.Store;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A caller's grants on patterns of namespaces. They apply in no production environment. Thread-safe. */
public final class PatternGrants {
    static final PatternGrants NONE = new PatternGrants(Collections.emptySortedMap(), null, Set.of());

    private final SortedMap<NamespacePattern, GrantSet> sets;
    /** Null until they are {@linkplain #decidedBy bound to a store}; they apply nowhere then. */
    private final @Nullable Store store;
    /** The production environments that they covered at that time, by which a stream notices a new one. */
    private final Set<NamespaceName> excluded;
    /** A list checks many things in one namespace. */
    private volatile @Nullable Merged last;

    private record Merged(NamespaceName namespace, GrantSet grants) {}

    PatternGrants(SortedMap<NamespacePattern, GrantSet> sets, @Nullable Store store, Set<NamespaceName> excluded) {
        this.sets = Collections.unmodifiableSortedMap(sets);
        this.store = store;
        this.excluded = excluded;
    }

    public SortedMap<NamespacePattern, GrantSet> sets() {
        return sets;
    }

    /** Returns a copy that asks a store at each check what is production. */
    PatternGrants decidedBy(Store store) {
        return sets.isEmpty()
                ? this
                : new PatternGrants(sets, store,
                        sets.keySet().stream()
                                .flatMap(pattern -> Environment.production(store.view(), pattern).stream())
                                .collect(Collectors.toSet()));
    }

    /** Returns the patterns that apply in a namespace now. */
    List<NamespacePattern> applying(NamespaceName namespace) {
        return store == null || Environment.isProduction(store.view(), namespace)
                ? List.of()
                : sets.keySet().stream().filter(pattern -> pattern.covers(namespace)).toList();
    }

    /** Returns what applies in a namespace, together with the grants that name it; null if nothing does. */
    @Nullable
    GrantSet in(NamespaceName namespace, @Nullable GrantSet named) {
        if (store == null || applying(namespace).isEmpty()) {
            return named;
        }
        Merged known = last;
        if (known == null || !known.namespace.equals(namespace)) {
            known = new Merged(namespace, new GrantSet(
                    Stream.concat(covering(namespace), named == null ? Stream.of() : named.grants().stream()).toList(),
                    name -> ApplicationItems.isApplication(store.view(), namespace, name)));
            last = known;
        }
        return known.grants;
    }

    /** Returns the grants of the patterns that cover all names of a selector. */
    Stream<Grant> covering(NamespaceSelector selector) {
        return sets.entrySet().stream().filter(entry -> entry.getKey().covers(selector))
                .flatMap(entry -> entry.getValue().grants().stream());
    }

    /** Returns whether these exclude a production environment that earlier ones did not. */
    boolean excludeMoreThan(PatternGrants earlier) {
        return !earlier.excluded.containsAll(excluded);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PatternGrants that && sets.equals(that.sets) && excluded.equals(that.excluded);
    }

    @Override
    public int hashCode() {
        return sets.hashCode();
    }

    @Override
    public String toString() {
        return sets.toString();
    }
}
