package dev.roster.console.access;

import dev.roster.api.security.Grant;
import dev.roster.api.security.Identity;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.api.security.Role;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The user's grants as they were given, to show them or to repeat them in a token. They decide no action. */
final class OwnGrants {
    private OwnGrants() {}

    /** Returns those in a namespace, lowered to a role. */
    static NamespaceGrants atMost(Identity user, Role role, String namespace) {
        Stream<Grant> all = Stream.concat(Stream.ofNullable(user.everywhere()).map(Grant::new), user.grants().stream()
                .filter(some -> covers(some.namespace(), namespace)).flatMap(some -> some.grants().stream()));
        return new NamespaceGrants(namespace,
                all.map(grant -> grant.role().compareTo(role) <= 0
                        ? grant
                        : new Grant(role, grant.kind(), grant.name())).distinct().toList());
    }

    /** Returns whether the name or prefix of a grant covers a name; null covers all. */
    static boolean covers(@Nullable String granted, String name) {
        return granted == null || (granted.endsWith("*")
                ? name.startsWith(granted.substring(0, granted.length() - 1))
                : name.equals(granted));
    }
}
