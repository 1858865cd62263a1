package dev.roster.internal;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the placeholders around a password from characters of a password that only look like one. */
public final class SecretPlaceholders {
    /** A URL or a connection string. */
    private static final Pattern ADDRESS = Pattern.compile("(?i)://|^jdbc:|[?&;\\s](?:password|pwd|\\w+key)=");

    /** What follows the colon is no default in a lookup such as {@code ${env:NAME}}, or in a shell's {@code ${NAME:?message}}. */
    private static final Pattern WITH_DEFAULT = Pattern
            .compile("\\\\?(?:\\$\\{(?!(?:env|sys|file|directory):)[\\w.-]++:(?!\\?|//)-?+){1,9}([^{}]*+)}{1,9}");
    private static final Pattern UNESCAPED = Pattern.compile("(?<!\\\\)\\$\\{");

    private SecretPlaceholders() {}

    /** Returns the default of a value that is one placeholder; of nested ones the innermost. */
    public static Optional<String> defaultOf(String value) {
        return Optional.of(WITH_DEFAULT.matcher(value)).filter(Matcher::matches).map(found -> found.group(1));
    }

    /** Returns whether a secret is encrypted as a whole for a password in it, so that its placeholders must be resolved. */
    public static boolean areIntended(String secret) {
        return secret.lines().count() == 1 && (ADDRESS.matcher(secret).find() || defaultOf(secret).isPresent());
    }

    /** Returns whether Spring would take a part of a password for a placeholder. */
    public static boolean areAccidental(String secret) {
        Matcher start = UNESCAPED.matcher(secret);
        return start.find() && start.end() <= secret.lastIndexOf('}') && !areIntended(secret);
    }
}
