package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NameForm;
import dev.roster.server.argument.NamespaceName;

/**
 * Name of an application identity. Written {@code shop:orders}, which cannot be a user name.
 *
 * @param namespace where its service is
 * @param name that of its service: the {@code spring.application.name}
 */
public record ApplicationName(NamespaceName namespace, String name) {

    private static final NameForm FORM = NameForm.of("._-", 128);

    /** Rejects any other form with {@link InvalidArgumentException}, field {@code application}. */
    public ApplicationName {
        if (!FORM.accepts(name)) {
            throw new InvalidArgumentException("application", name, "1 to 128 letters, digits, dots, hyphens and"
                    + " underscores, beginning and ending with a letter or a digit");
        }
    }

    /** Parses {@code namespace:name}. */
    public static ApplicationName parse(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) {
            throw new InvalidArgumentException("application", text, "its namespace and name, such as shop:orders");
        }
        return new ApplicationName(new NamespaceName(text.substring(0, colon)), text.substring(colon + 1));
    }

    @Override
    public String toString() {
        return namespace + ":" + name;
    }
}
