package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedSet;
import java.util.regex.Pattern;

/** A caller's identity as asserted by an external provider, such as a company's identity provider. */
public sealed interface ExternalIdentity {

    String provider();

    /** Returns when the assertion expires. */
    Instant end();

    /** Returns whether a caller name denotes an external user. */
    static boolean isOfPerson(String callerName) {
        return callerName.indexOf('@') > 0;
    }

    /**
     * An external user.
     *
     * @param provider name of the provider
     * @param name the user's name at the provider
     * @param groups the user's groups, by their Roster names
     * @param end when the assertion expires
     */
    record Person(String provider, String name, SortedSet<UserName> groups, Instant end) implements ExternalIdentity {

        /** Excludes the colon, which marks applications, and the slash, which separates key segments. */
        private static final Pattern FORM = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._+'@-]{0,127}");

        /** Returns whether a name is valid. */
        static boolean isName(String text) {
            return FORM.matcher(text).matches();
        }

        /** Rejects invalid or ambiguous names with {@link InvalidArgumentException}, field {@code name}. */
        public Person {
            if (!isName(name)) {
                throw new InvalidArgumentException("name", name,
                        "1 to 128 letters, digits, dots, hyphens, underscores, apostrophes, + and @");
            }
            groups = Collections.unmodifiableSortedSet(groups);
        }

        /** Returns the caller name, which cannot collide with a user or an application. */
        String callerName() {
            return name + '@' + provider;
        }
    }

    /**
     * A workload identity: a program that its platform identifies.
     *
     * @param provider name of the provider
     * @param application the Roster application that it maps to
     * @param secrets the secrets that it may read
     * @param end when the assertion expires
     */
    record Workload(String provider, ApplicationName application, SecretsRight secrets, Instant end)
            implements
                ExternalIdentity {}
}
