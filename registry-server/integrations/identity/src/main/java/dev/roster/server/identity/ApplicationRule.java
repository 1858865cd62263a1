package dev.roster.server.identity;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.ApplicationName;
import java.util.Optional;

/**
 * Maps a provider's workload name to a Roster application. Written {@code shop/orders=prod:orders}, or
 * {@code shop/*=prod:*} to keep the last part.
 *
 * @param theirs the provider's name, or a prefix
 * @param namespace where the application is
 * @param name the application name, empty for what follows the prefix
 */
public record ApplicationRule(String theirs, NamespaceName namespace, String name) {

    /**
     * Reads {@code THEIRS=NAMESPACE:APPLICATION}.
     *
     * @throws IllegalArgumentException if the text is of another form
     */
    public static ApplicationRule valueOf(String text) {
        int equals = text.lastIndexOf('=');
        int colon = text.indexOf(':', equals);
        if (equals < 1 || colon < 0 || text.startsWith("*")
                || text.endsWith("*") != text.substring(0, equals).endsWith("*")) {
            throw new IllegalArgumentException("'" + text + "' is not an application mapping, expected"
                    + " THEIRS=NAMESPACE:APPLICATION, such as shop/orders=prod:orders, or shop/*=prod:* for all");
        }
        String theirs = text.substring(0, equals).strip();
        NamespaceName namespace = new NamespaceName(text.substring(equals + 1, colon).strip());
        String name = text.substring(colon + 1).strip();
        return name.equals("*")
                ? new ApplicationRule(theirs.substring(0, theirs.length() - 1), namespace, "")
                : new ApplicationRule(theirs, namespace, new ApplicationName(namespace, name).name());
    }

    /** Returns the application for a provider's name, empty if the rule does not match. */
    Optional<ApplicationName> find(String who) {
        if (!name.isEmpty()) {
            return who.equals(theirs) ? Optional.of(new ApplicationName(namespace, name)) : Optional.empty();
        }
        try {
            return who.startsWith(theirs)
                    ? Optional.of(new ApplicationName(namespace, who.substring(theirs.length())))
                    : Optional.empty();
        } catch (InvalidArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return name.isEmpty() ? theirs + "*=" + namespace + ":*" : theirs + "=" + namespace + ":" + name;
    }
}
