package dev.roster.server.config.format;

import java.util.regex.Pattern;

/** What a reference to a secret store begins with: the store's name in braces. */
public final class ReferenceMarker {

    /** The names of stores. Their fixed beginnings keep other prefixes, such as <code>{bcrypt}</code>, ordinary text. */
    public static final String STORE_NAME = "(?:vault|aws)(?:-[a-z0-9-]{1,32})?";

    /** Its group is the name. It does not match a placeholder. */
    public static final Pattern PATTERN = Pattern.compile("(?<!\\$)\\{(" + STORE_NAME + ")}");

    private ReferenceMarker() {}

    public static boolean begins(String value) {
        return value.startsWith("{") && PATTERN.matcher(value).lookingAt();
    }
}
