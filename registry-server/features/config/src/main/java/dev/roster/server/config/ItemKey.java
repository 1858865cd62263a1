package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;

/**
 * Names a configuration item.
 *
 * @param namespace where it is
 * @param name its name there
 */
public record ItemKey(NamespaceName namespace, ItemName name) {

    public static ItemKey of(SecretPlace place) {
        return new ItemKey(place.namespace(), new ItemName(place.item()));
    }

    /** Returns the item's scope for access checks. */
    public AccessScope place() {
        return AccessScope.of(Kind.ITEMS, namespace, name.value());
    }

    /** Returns what the item's secrets are bound to. */
    public SecretPlace secretPlace() {
        return new SecretPlace(namespace, name.value());
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
