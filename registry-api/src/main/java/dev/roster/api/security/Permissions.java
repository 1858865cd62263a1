package dev.roster.api.security;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the caller may do, with roles, groups, patterns, owners, on-call duties and the token's limit already resolved.
 *
 * @param identity the caller, with the grants as they were given
 * @param everywhere held on everything, in all namespaces
 * @param somewhere held on anything, or by a pattern in namespaces that do not exist yet
 * @param granted what else is held, by namespace
 * @param limited true if the caller's user has permissions that this token lacks; else null
 */
public record Permissions(Identity identity, List<Permission> everywhere, List<Permission> somewhere,
        List<NamespacePermissions> granted, @Nullable Boolean limited) {

    /**
     * What is held in each of some namespaces.
     *
     * @param namespaces their names
     * @param held no permission is listed twice
     */
    public record NamespacePermissions(List<String> namespaces, List<HeldPermission> held) {}

    /**
     * The resources on which a permission is held. A name's own entry decides, or else that of its longest prefix.
     * Without either, it is not held.
     *
     * @param permission what may be done
     * @param general whether it also counts where no resource is named, as in lists and searches
     * @param names by the name of a resource
     * @param prefixes by the start of names; the empty prefix covers all
     */
    public record HeldPermission(Permission permission, boolean general, Map<String, Boolean> names,
            Map<String, Boolean> prefixes) {

        /** Returns whether it is held on one resource. */
        public boolean on(String name) {
            return Optional.ofNullable(names.get(name)).orElseGet(() -> byPrefix(name));
        }

        /** Returns whether it is held on every resource whose name starts with a prefix. */
        public boolean onAll(String prefix) {
            return byPrefix(prefix) && List.of(names, prefixes).stream().flatMap(all -> all.entrySet().stream())
                    .allMatch(entry -> entry.getValue() || !entry.getKey().startsWith(prefix));
        }

        /** Returns what the prefixes alone say of a name. */
        public boolean byPrefix(String name) {
            for (int end = name.length(); end >= 0; end--) {
                Boolean held = prefixes.get(name.substring(0, end));
                if (held != null) {
                    return held;
                }
            }
            return false;
        }
    }

    /** Returns what is held in a namespace beyond {@link #everywhere}. */
    public List<HeldPermission> in(String namespace) {
        return granted.stream().filter(some -> some.namespaces.contains(namespace)).findFirst()
                .map(NamespacePermissions::held).orElse(List.of());
    }
}
