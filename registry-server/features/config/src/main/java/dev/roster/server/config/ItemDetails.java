package dev.roster.server.config;

import dev.roster.server.argument.InvalidArgumentException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An item's metadata, independent of its versions.
 *
 * <p>They stay when the item is deleted. Roster's own exports, imports and copies carry them with the items that they
 * create or change.
 *
 * @param labels at most {@value #MAX_LABELS}, ordered by key; keys of 1 to 63 lower-case letters, digits, dots,
 *     hyphens, underscores and slashes, values to {@value #MAX_VALUE_CHARACTERS} characters
 * @param owner optional, at most {@value #MAX_OWNER_CHARACTERS} characters
 * @param description optional, at most {@value #MAX_DESCRIPTION_CHARACTERS} characters
 * @param number incremented on each update; 0 if never set
 */
public record ItemDetails(SortedMap<String, String> labels, @Nullable String owner, @Nullable String description,
        long number) {

    /** Limit (Configuration): Labels of an item, with keys of up to 63 of {@code a-z 0-9 . _ / -}. */
    public static final int MAX_LABELS = 32;

    /** Limit (Configuration): Characters of an item's label value. */
    public static final int MAX_VALUE_CHARACTERS = 128;

    /** Limit (Configuration): Characters of an item's owner. */
    public static final int MAX_OWNER_CHARACTERS = 200;

    /** Limit (Configuration): Characters of an item's description. */
    public static final int MAX_DESCRIPTION_CHARACTERS = 2000;

    /** The details of an item that has none set. */
    public static final ItemDetails NONE = new ItemDetails(new TreeMap<>(), null, null, 0);

    private static final Pattern KEY = Pattern.compile("[a-z0-9]([a-z0-9._/-]{0,61}[a-z0-9])?");

    /** Rejects values out of range with {@link InvalidArgumentException}. */
    public ItemDetails {
        if (labels.size() > MAX_LABELS) {
            throw new InvalidArgumentException("labels", labels.size() + " labels", "at most " + MAX_LABELS);
        }
        for (Map.Entry<String, String> label : labels.entrySet()) {
            if (!KEY.matcher(label.getKey()).matches()) {
                throw new InvalidArgumentException("labels", label.getKey(),
                        "keys of 1 to 63 lower-case letters, digits, dots, hyphens, underscores and slashes");
            }
            check("labels." + label.getKey(), label.getValue(), MAX_VALUE_CHARACTERS);
        }
        check("owner", owner, MAX_OWNER_CHARACTERS);
        check("description", description, MAX_DESCRIPTION_CHARACTERS);
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }

    private static void check(String field, @Nullable String text, int most) {
        boolean good = text == null
                || (text.length() <= most && StandardCharsets.UTF_8.newEncoder().canEncode(text));
        if (!good) {
            throw new InvalidArgumentException(field, text,
                    "at most " + most + " characters that can be written in UTF-8");
        }
    }

    /** Merges other details into these; the others take precedence. Keeps this number. */
    public ItemDetails with(ItemDetails others) {
        SortedMap<String, String> all = new TreeMap<>(labels);
        all.putAll(others.labels);
        return new ItemDetails(all, others.owner == null ? owner : others.owner,
                others.description == null ? description : others.description, number);
    }

    /** Returns only the labels by which Apollo's and Nacos' clients find the item. */
    public ItemDetails lookupLabels() {
        SortedMap<String, String> lookup = new TreeMap<>(labels);
        lookup.keySet().removeIf(key -> !key.startsWith("apollo/") && !key.startsWith("nacos/"));
        return new ItemDetails(lookup, null, null, 0);
    }

    public boolean isEmpty() {
        return labels.isEmpty() && owner == null && description == null;
    }
}
