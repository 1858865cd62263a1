package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespacePattern;
import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Store;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A caller's permissions.
 *
 * @param everywhere the global role; {@link Role#NONE} for a caller with only grants
 * @param granted additional grants by namespace
 * @param patterns additional grants by pattern
 * @param limit the upper bound set by a token, null for other credentials
 * @param groups for each role or grant held only through a group, that group, keyed by {@linkplain #reason text}
 */
public record Rights(Role everywhere, SortedMap<NamespaceName, GrantSet> granted, PatternGrants patterns,
        @Nullable Rights limit,
        Map<String, UserName> groups) {

    private static final Map<Role, Rights> BY_ROLE = new EnumMap<>(Role.class);

    static {
        for (Role role : Role.values()) {
            BY_ROLE.put(role, new Rights(role, Collections.emptySortedMap(), PatternGrants.NONE, null, Map.of()));
        }
    }

    public Rights {
        granted = Collections.unmodifiableSortedMap(granted);
        groups = Map.copyOf(groups);
    }

    /** Returns the rights of a global role. */
    public static Rights of(Role everywhere) {
        return Objects.requireNonNull(BY_ROLE.get(everywhere));
    }

    /** Returns the rights of a global role plus grants. */
    public static Rights of(Role everywhere, Map<? extends NamespaceSelector, ? extends Collection<Grant>> granted) {
        return of(everywhere, granted, (_, _) -> false);
    }

    /** @param isApplication recognizes a namespace's applications */
    static Rights of(Role everywhere, Map<? extends NamespaceSelector, ? extends Collection<Grant>> granted,
            BiPredicate<NamespaceName, String> isApplication) {
        if (granted.isEmpty()) {
            return of(everywhere);
        }
        SortedMap<NamespaceName, GrantSet> sets = new TreeMap<>();
        SortedMap<NamespacePattern, GrantSet> patterns = new TreeMap<>();
        granted.forEach((selector, grants) -> {
            switch (selector) {
                case NamespaceName namespace ->
                    sets.put(namespace, new GrantSet(grants, name -> isApplication.test(namespace, name)));
                case NamespacePattern pattern -> patterns.put(pattern, new GrantSet(grants));
            }
        });
        return new Rights(everywhere, sets,
                patterns.isEmpty() ? PatternGrants.NONE : new PatternGrants(patterns, null, Set.of()), null, Map.of());
    }

    /** Returns a copy whose patterns apply, wherever a store knows no production environment. */
    Rights decidedBy(Store store) {
        return hasPatterns()
                ? new Rights(everywhere, granted, patterns.decidedBy(store),
                        limit == null ? null : limit.decidedBy(store), groups)
                : this;
    }

    public boolean hasPatterns() {
        return !patterns.sets().isEmpty() || (limit != null && limit.hasPatterns());
    }

    /** Returns whether an environment that the patterns of earlier rights covered has become production. */
    boolean excludeMoreThan(Rights earlier) {
        return patterns.excludeMoreThan(earlier.patterns)
                || (limit != null && earlier.limit != null && limit.excludeMoreThan(earlier.limit));
    }

    /** Returns whether a namespace is administered, and only through a pattern. */
    public boolean administerByPattern(NamespaceName namespace) {
        AccessScope scope = AccessScope.of(namespace);
        return allow(Role.ADMIN, scope) && !withoutPatterns().allow(Role.ADMIN, scope);
    }

    private Rights withoutPatterns() {
        return new Rights(everywhere, granted, PatternGrants.NONE, limit == null ? null : limit.withoutPatterns(),
                groups);
    }

    private @Nullable GrantSet in(NamespaceName namespace) {
        return patterns.in(namespace, granted.get(namespace));
    }

    /** Returns a copy that attributes rights to groups. */
    Rights by(Map<String, UserName> groups) {
        return groups.isEmpty() ? this : new Rights(everywhere, granted, patterns, limit, groups);
    }

    /** Returns how the audit log names a global role. */
    static String reason(Role everywhere) {
        return everywhere.label() + " everywhere";
    }

    /** Returns how the audit log names a grant, such as {@code editor items/orders-* in shop}. */
    static String reason(Grant grant, NamespaceSelector namespace) {
        return grant + " in " + namespace;
    }

    /**
     * Returns the role or grant that allows access to a scope, with the group that it comes from, if any; empty if
     * access is denied.
     */
    List<String> reasons(Role needed, AccessScope place) {
        if (everywhere.includes(needed)) {
            return List.of(withGroup(reason(everywhere)));
        }
        NamespaceName namespace = place.namespace();
        GrantSet grants = namespace == null ? null : in(namespace);
        if (namespace == null || grants == null) {
            return List.of();
        }
        return grants.giving(needed, place.kind(), place.name())
                .map(grant -> List.of(source(grant, namespace))).orElse(List.of());
    }

    /** Returns the roles or grants that allow access to resources of a kind. */
    List<String> reasonsSomewhere(Role needed, NamespaceName namespace, @Nullable Kind kind) {
        GrantSet grants = in(namespace);
        if (everywhere.includes(needed) || grants == null) {
            return reasons(needed, AccessScope.EVERYWHERE);
        }
        return grants.grants().stream()
                .filter(grant -> grant.role().includes(needed)
                        && (kind == null || grant.kind() == null || grant.kind() == kind))
                .map(grant -> source(grant, namespace)).toList();
    }

    /** Returns the role or grants that allow access to a key range. */
    List<String> reasonsForKeys(Role needed, NamespaceName namespace, KeyRange range) {
        GrantSet grants = in(namespace);
        return everywhere.includes(needed) || grants == null
                ? reasons(needed, AccessScope.EVERYWHERE)
                : grants.givingKeys(needed, range).map(grant -> source(grant, namespace)).toList();
    }

    /** Names the namespace or the pattern on which a grant was given. */
    private String source(Grant grant, NamespaceName namespace) {
        return withGroup(reason(grant, patterns.applying(namespace).stream()
                .filter(pattern -> Objects.requireNonNull(patterns.sets().get(pattern)).grants().contains(grant))
                .<NamespaceSelector>map(pattern -> pattern).findFirst().orElse(namespace)));
    }

    private String withGroup(String reason) {
        UserName group = groups.get(reason);
        return group == null ? reason : reason + " by " + Grantee.ofGroup(group);
    }

    /** Returns the intersection of these rights and a token's limit. */
    Rights within(Rights most) {
        if (isOnlyARole() && most.isOnlyARole()) {
            return most.everywhere.includes(everywhere) ? this : most;
        }
        return new Rights(everywhere, granted, patterns, limit == null ? most : limit.within(most), groups);
    }

    boolean isOnlyARole() {
        return granted.isEmpty() && patterns.sets().isEmpty() && limit == null;
    }

    /** Returns whether a role is held in a scope. */
    public boolean allow(Role needed, AccessScope place) {
        if (limit != null && !limit.allow(needed, place)) {
            return false;
        }
        if (everywhere.includes(needed)) {
            return true;
        }
        GrantSet grants = place.namespace() == null ? null : in(place.namespace());
        return grants != null && grants.on(place.kind(), place.name()).includes(needed);
    }

    /**
     * Returns the grant that puts the caller on call for an item. A token must allow editing it, or be on call itself; an admin
     * can issue such a token.
     */
    Optional<String> onCall(AccessScope item) {
        NamespaceName namespace = Objects.requireNonNull(item.namespace());
        Optional<String> own = Optional.ofNullable(in(namespace))
                .flatMap(grants -> grants.onCall(Objects.requireNonNull(item.name())))
                .map(grant -> source(grant, namespace));
        if (limit == null) {
            return own;
        }
        boolean admin = new Rights(everywhere, granted, patterns, null, groups).allow(Role.ADMIN,
                AccessScope.of(namespace));
        Optional<String> ofToken = limit.onCall(item);
        return own.filter(_ -> ofToken.isPresent() || limit.allow(Role.EDITOR, item))
                .or(() -> ofToken.filter(_ -> admin));
    }

    /**
     * Returns whether a role is held on at least one resource. Each resource must still be checked.
     *
     * @param kind null for any
     */
    public boolean allowSomewhere(Role needed, NamespaceName namespace, @Nullable Kind kind) {
        if (limit != null && !limit.allowSomewhere(needed, namespace, kind)) {
            return false;
        }
        GrantSet grants = in(namespace);
        return everywhere.includes(needed) || (grants != null && grants.onAny(kind).includes(needed));
    }

    boolean editAnItem(NamespaceName namespace) {
        GrantSet grants = in(namespace);
        return (limit == null || limit.editAnItem(namespace)) && (everywhere.includes(Role.EDITOR)
                || (grants != null && grants.withImplied().stream().anyMatch(grant -> grant.duty() == null
                        && grant.role().includes(Role.EDITOR)
                        && (grant.kind() == null || grant.kind() == Kind.ITEMS))));
    }

    /** Returns whether a role is held on every key of a range. */
    boolean allowKeys(Role needed, NamespaceName namespace, KeyRange range) {
        return (limit == null || limit.allowKeys(needed, namespace, range))
                && (everywhere.includes(needed) || grantedKeys(needed, namespace).covers(range));
    }

    /** Returns the parts of a range on which a role is held, in order. */
    List<KeyRange> allowedKeys(Role needed, NamespaceName namespace, KeyRange range) {
        List<KeyRange> most = limit == null ? List.of(range) : limit.allowedKeys(needed, namespace, range);
        return everywhere.includes(needed)
                ? most
                : most.stream().flatMap(part -> grantedKeys(needed, namespace).within(part).stream()).toList();
    }

    private GrantedKeyRanges grantedKeys(Role needed, NamespaceName namespace) {
        GrantSet grants = in(namespace);
        return grants == null ? GrantedKeyRanges.NONE : grants.keys(needed);
    }

    /** Returns the grants on namespaces and on patterns. */
    public SortedMap<NamespaceSelector, GrantSet> all() {
        SortedMap<NamespaceSelector, GrantSet> all = new TreeMap<>();
        all.putAll(patterns.sets());
        all.putAll(granted);
        return all;
    }

    /** Returns the namespaces and patterns that have grants, or that the limit names. */
    Stream<NamespaceSelector> selectors() {
        return Stream.concat(all().keySet().stream(), limit == null ? Stream.of() : limit.selectors());
    }

    /** Returns the grants that apply in a namespace, with those that they imply and those of the limit. */
    Stream<Grant> applying(NamespaceName namespace) {
        return Stream.concat(Stream.ofNullable(in(namespace)).flatMap(grants -> grants.withImplied().stream()),
                limit == null ? Stream.of() : limit.applying(namespace));
    }

    /** Returns whether a role is held in all of a future namespace that a pattern covers. */
    public boolean allowByAPattern(Role needed) {
        return selectors().anyMatch(
                selector -> selector instanceof NamespacePattern pattern && allowByPattern(needed, pattern));
    }

    private boolean allowByPattern(Role needed, NamespacePattern pattern) {
        return (limit == null || limit.allowByPattern(needed, pattern)) && (everywhere.includes(needed)
                || patterns.covering(pattern).anyMatch(grant -> grant.kind() == null && grant.role().includes(needed)));
    }

    /** Returns the highest role held anywhere. It does not imply access to any particular scope. */
    public Role highest() {
        Role highest = everywhere;
        for (GrantSet grants : patterns.sets().isEmpty() ? granted.values() : all().values()) {
            Role one = grants.onAny(null);
            highest = highest.includes(one) ? highest : one;
        }
        Role most = limit == null ? highest : limit.highest();
        return highest.includes(most) ? most : highest;
    }

    /** Returns the effective global role. */
    public Role inAllNamespaces() {
        Role most = limit == null ? everywhere : limit.inAllNamespaces();
        return everywhere.includes(most) ? most : everywhere;
    }

    /** Returns whether these rights include the others. May return false if only several grants together do. */
    boolean include(Rights others) {
        return includeWithoutLimit(others) && (limit == null || limit.include(others));
    }

    /** The others have the intersection of their rights and their limit, so including either is enough. */
    private boolean includeWithoutLimit(Rights others) {
        boolean all = everywhere.includes(others.everywhere)
                && others.all().entrySet().stream().allMatch(entry -> covers(entry.getKey(), entry.getValue()));
        return all || (others.limit != null && includeWithoutLimit(others.limit));
    }

    private boolean covers(NamespaceSelector selector, GrantSet other) {
        GrantSet own = selector instanceof NamespaceName namespace
                ? in(namespace)
                : new GrantSet(patterns.covering(selector).toList());
        return everywhere.includes(other.onAny(null)) || (own != null && own.includes(other));
    }
}
