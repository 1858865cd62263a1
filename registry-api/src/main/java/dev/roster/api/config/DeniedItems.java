package dev.roster.api.config;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The entry in an instance's metadata that names the configuration items which the instance may not read. Its value is a
 * comma-separated list of {@code item}, or {@code namespace/item} for another namespace than the instance's.
 */
public final class DeniedItems {

    /** The name of the entry. */
    public static final String METADATA = "roster.config.denied";

    /** The server's limit for a value of metadata. */
    private static final int MAX_CHARACTERS = 1024;
    private static final Pattern COMMA = Pattern.compile(",");
    private static final Pattern ITEM = Pattern
            .compile("([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9._-]{0,126}[A-Za-z0-9])?");

    private DeniedItems() {}

    /** Returns the value for as many of the items as fit; null if there are none. */
    public static @Nullable String format(List<String> items) {
        StringJoiner value = new StringJoiner(",");
        for (String item : items) {
            if (value.length() + 1 + item.length() <= MAX_CHARACTERS) {
                value.add(item);
            }
        }
        return value.length() == 0 ? null : value.toString();
    }

    /** Returns the items that metadata names. Any client may write it, so what is not the name of one item is left out. */
    public static List<String> in(Map<String, String> metadata) {
        return COMMA.splitAsStream(metadata.getOrDefault(METADATA, "")).filter(ITEM.asMatchPredicate()).distinct()
                .toList();
    }
}
