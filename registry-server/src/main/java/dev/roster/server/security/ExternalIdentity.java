package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedSet;
import java.util.regex.Pattern;

/** What a provider says of a caller: somebody else who knows people or programs, as a company's identity provider does. */
public sealed interface ExternalIdentity {

    /** Returns the name of the provider. */
    String provider();

    /** Returns until when it holds. */
    Instant end();

    /** Tells whether a caller of this name is a person whom only a provider knows. */
    static boolean isOfPerson(String callerName) {
        return callerName.indexOf('@') > 0;
    }

    /**
     * Somebody who is no user of Roster.
     *
     * @param provider name of the provider
     * @param name who they are there
     * @param groups the groups that they are in, by the names that these have in Roster
     * @param end until when it holds
     */
    record Person(String provider, String name, SortedSet<UserName> groups, Instant end) implements ExternalIdentity {

        /** A colon would make an application of them, and a slash end a part of a key. */
        private static final Pattern FORM = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._+'@-]{0,127}");

        /** Tells whether somebody can be called so. */
        static boolean isName(String text) {
            return FORM.matcher(text).matches();
        }

        /** Refuses names that could be taken for others with {@link InvalidArgumentException}, field {@code name}. */
        public Person {
            if (!isName(name)) {
                throw new InvalidArgumentException("name", name,
                        "1 to 128 letters, digits, dots, hyphens, underscores, apostrophes, + and @");
            }
            groups = Collections.unmodifiableSortedSet(groups);
        }

        /** Returns what the caller is called, as no user and no application can be. */
        String callerName() {
            return name + '@' + provider;
        }
    }

    /**
     * A program that runs where the provider can tell which one it is.
     *
     * @param provider name of the provider
     * @param application which it is in Roster
     * @param secrets the secrets that it may read
     * @param end until when it holds
     */
    record Workload(String provider, ApplicationName application, SecretsRight secrets, Instant end)
            implements
                ExternalIdentity {}
}
