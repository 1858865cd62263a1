package dev.roster.server.config.format;

import dev.roster.internal.ReferenceSyntax;
import java.util.regex.Pattern;

/** What a reference to a secret store begins with: the store's name in braces. */
public final class ReferenceMarker {

    public static final String STORE_NAME = ReferenceSyntax.STORE_NAME;

    /** Its group is the name. It does not match a placeholder. */
    public static final Pattern PATTERN = Pattern.compile("(?<!\\$)\\{(" + ReferenceSyntax.ANY_STORE + ")}");

    private ReferenceMarker() {}

    public static boolean begins(String value) {
        return value.startsWith("{") && PATTERN.matcher(value).lookingAt();
    }
}
