package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.KeyRange;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A caller's permissions.
 *
 * @param everywhere the global role; {@link Role#NONE} for a caller with only grants
 * @param granted additional grants by namespace
 * @param limit the upper bound set by a token, null for other credentials
 * @param groups for each role or grant held only through a group, that group, keyed by {@linkplain #reason text}
 */
public record Rights(Role everywhere, SortedMap<NamespaceName, GrantSet> granted, @Nullable Rights limit,
        Map<String, UserName> groups) {

    private static final Map<Role, Rights> BY_ROLE = new EnumMap<>(Role.class);

    static {
        for (Role role : Role.values()) {
            BY_ROLE.put(role, new Rights(role, Collections.emptySortedMap(), null, Map.of()));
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
    public static Rights of(Role everywhere, Map<NamespaceName, ? extends Collection<Grant>> granted) {
        return of(everywhere, granted, (_, _) -> false);
    }

    /** @param isApplication recognizes a namespace's applications */
    static Rights of(Role everywhere, Map<NamespaceName, ? extends Collection<Grant>> granted,
            BiPredicate<NamespaceName, String> isApplication) {
        if (granted.isEmpty()) {
            return of(everywhere);
        }
        SortedMap<NamespaceName, GrantSet> sets = new TreeMap<>();
        granted.forEach(
                (namespace, grants) -> sets.put(namespace,
                        new GrantSet(grants, name -> isApplication.test(namespace, name))));
        return new Rights(everywhere, sets, null, Map.of());
    }

    /** Returns a copy that attributes rights to groups. */
    Rights by(Map<String, UserName> groups) {
        return groups.isEmpty() ? this : new Rights(everywhere, granted, limit, groups);
    }

    /** Returns how the audit log names a global role. */
    static String reason(Role everywhere) {
        return everywhere.label() + " everywhere";
    }

    /** Returns how the audit log names a grant, such as {@code editor items/orders-* in shop}. */
    static String reason(Grant grant, NamespaceName namespace) {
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
        GrantSet grants = namespace == null ? null : granted.get(namespace);
        if (namespace == null || grants == null) {
            return List.of();
        }
        return grants.giving(needed, place.kind(), place.name())
                .map(grant -> List.of(withGroup(reason(grant, namespace)))).orElse(List.of());
    }

    /** Returns the roles or grants that allow access to resources of a kind. */
    List<String> reasonsSomewhere(Role needed, NamespaceName namespace, @Nullable Kind kind) {
        GrantSet grants = granted.get(namespace);
        if (everywhere.includes(needed) || grants == null) {
            return reasons(needed, AccessScope.EVERYWHERE);
        }
        return grants.grants().stream()
                .filter(grant -> grant.role().includes(needed)
                        && (kind == null || grant.kind() == null || grant.kind() == kind))
                .map(grant -> withGroup(reason(grant, namespace))).toList();
    }

    /** Returns the role or grants that allow access to a key range. */
    List<String> reasonsForKeys(Role needed, NamespaceName namespace, KeyRange range) {
        GrantSet grants = granted.get(namespace);
        return everywhere.includes(needed) || grants == null
                ? reasons(needed, AccessScope.EVERYWHERE)
                : grants.givingKeys(needed, range).map(grant -> withGroup(reason(grant, namespace))).toList();
    }

    private String withGroup(String reason) {
        UserName group = groups.get(reason);
        return group == null ? reason : reason + " by " + Grantee.ofGroup(group);
    }

    /** Returns the intersection of these rights and a token's limit. */
    Rights within(Rights most) {
        if (granted.isEmpty() && most.granted.isEmpty() && limit == null && most.limit == null) {
            return most.everywhere.includes(everywhere) ? this : most;
        }
        return new Rights(everywhere, granted, limit == null ? most : limit.within(most), groups);
    }

    /** Returns whether a role is held in a scope. */
    public boolean allow(Role needed, AccessScope place) {
        if (limit != null && !limit.allow(needed, place)) {
            return false;
        }
        if (everywhere.includes(needed)) {
            return true;
        }
        GrantSet grants = place.namespace() == null ? null : granted.get(place.namespace());
        return grants != null && grants.on(place.kind(), place.name()).includes(needed);
    }

    /**
     * Returns the grant that puts the caller on call for an item. A token must allow editing it, or be on call itself; an admin
     * can issue such a token.
     */
    Optional<String> onCall(AccessScope item) {
        NamespaceName namespace = Objects.requireNonNull(item.namespace());
        Optional<String> own = Optional.ofNullable(granted.get(namespace))
                .flatMap(grants -> grants.onCall(Objects.requireNonNull(item.name())))
                .map(grant -> withGroup(reason(grant, namespace)));
        if (limit == null) {
            return own;
        }
        boolean admin = new Rights(everywhere, granted, null, groups).allow(Role.ADMIN, AccessScope.of(namespace));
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
        GrantSet grants = granted.get(namespace);
        return everywhere.includes(needed) || (grants != null && grants.onAny(kind).includes(needed));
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
        GrantSet grants = granted.get(namespace);
        return grants == null ? GrantedKeyRanges.NONE : grants.keys(needed);
    }

    /** Returns the highest role held anywhere. It does not imply access to any particular scope. */
    public Role highest() {
        Role highest = everywhere;
        for (GrantSet grants : granted.values()) {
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
                && others.granted.entrySet().stream().allMatch(entry -> covers(entry.getKey(), entry.getValue()));
        return all || (others.limit != null && includeWithoutLimit(others.limit));
    }

    private boolean covers(NamespaceName namespace, GrantSet other) {
        GrantSet own = granted.get(namespace);
        return everywhere.includes(other.onAny(null)) || (own != null && own.includes(other));
    }
}
