package dev.roster.api.security;

import dev.roster.api.security.Grant.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The holders that have a given access to a resource.
 *
 * @param namespace the namespace
 * @param role the minimum role
 * @param kind the kind of resource, null for the whole namespace
 * @param name the name of the resource, null for all
 * @param holders users, groups and applications; the members of a group are not named one by one
 * @param more whether there are others
 */
public record AccessReport(String namespace, Role role, @Nullable Kind kind, @Nullable String name,
        List<Holder> holders, boolean more) {
    public AccessReport {
        holders = List.copyOf(holders);
    }

    /**
     * A holder that has the access.
     *
     * @param holder who: {@code user:eve}, {@code group:payments} or {@code application:shop:orders}
     * @param by a human-readable description of where the access comes from
     * @param grant the grant that gives the access; without one, only the role
     * @param grantedIn the namespace or pattern of that grant; null for a global role or an application's own rights
     */
    public record Holder(String holder, String by, @Nullable Grant grant, @Nullable String grantedIn) {}
}
