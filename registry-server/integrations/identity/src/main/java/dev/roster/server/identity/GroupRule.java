package dev.roster.server.identity;

import dev.roster.server.security.UserName;

/**
 * Maps one group of a provider to a Roster group. Written {@code THEIRS=OURS}.
 *
 * @param theirs its name, or its id, at the provider
 * @param ours its name in Roster
 */
public record GroupRule(String theirs, UserName ours) {

    /**
     * Reads {@code THEIRS=OURS}; there may be further equals signs in the first.
     *
     * @throws IllegalArgumentException if the text is of another form
     */
    public static GroupRule valueOf(String text) {
        int equals = text.lastIndexOf('=');
        if (equals < 1) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a group mapping, expected THEIRS=OURS, such as Platform Team=platform");
        }
        return new GroupRule(text.substring(0, equals).strip(), new UserName(text.substring(equals + 1).strip()));
    }

    @Override
    public String toString() {
        return theirs + "=" + ours;
    }
}
