package dev.roster.api.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the placeholders in a secret from characters of a password that only look like one. */
public final class SecretPlaceholders {
    /** A URL, a connection string, or one placeholder with a default. */
    private static final Pattern AROUND_A_PASSWORD = Pattern
            .compile("(?i)://|^jdbc:|[?&;\\s](?:password|pwd|\\w+key)=|^\\$\\{[\\w.-]+:.*}$");
    private static final Pattern UNESCAPED = Pattern.compile("(?<!\\\\)\\$\\{");

    private SecretPlaceholders() {}

    /** Returns whether a secret is encrypted as a whole for a password in it, so that its placeholders must be resolved. */
    public static boolean areIntended(String secret) {
        return secret.lines().count() == 1 && AROUND_A_PASSWORD.matcher(secret).find();
    }

    /** Returns whether Spring would take a part of a password for a placeholder. */
    public static boolean areAccidental(String secret) {
        Matcher start = UNESCAPED.matcher(secret);
        return start.find() && start.end() <= secret.lastIndexOf('}') && !areIntended(secret);
    }
}
