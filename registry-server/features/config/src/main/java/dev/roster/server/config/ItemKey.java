package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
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

    /** Parses {@code namespace/item}, or throws {@link InvalidArgumentException}. */
    public static ItemKey parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            throw new InvalidArgumentException("item", text, "its namespace and name, such as shop/orders");
        }
        return new ItemKey(new NamespaceName(text.substring(0, slash)), new ItemName(text.substring(slash + 1)));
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
