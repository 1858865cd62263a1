package dev.roster.server.config.effective;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemDetails;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A search query with at least one of text, path and labels. Text with path matches properties at that path whose value
 * contains the text. Labels alone match items, each shown by its first line.
 *
 * @param namespace where to search, null for everywhere
 * @param text case-insensitive substring of a line or property value; null for anything
 * @param path prefix of the property path in any spelling, where {@code *} matches one segment; null to search lines
 * @param labels labels that the item must have; empty for any item
 */
public record SearchQuery(@Nullable NamespaceName namespace, @Nullable String text, @Nullable String path,
        Map<String, String> labels) {

    /** Longest text and path, in characters. */
    public static final int MAX_CHARACTERS = 200;

    private static final Pattern NAME = Pattern.compile("(?=.*[a-z])[\\w.\\[\\]-]+");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]{1,255}+)");

    /** Searches all items, whatever their labels. */
    public SearchQuery(@Nullable NamespaceName namespace, @Nullable String text, @Nullable String path) {
        this(namespace, text, path, Map.of());
    }

    /** Rejects an empty or oversized query with {@link InvalidArgumentException}. */
    public SearchQuery {
        check("text", text);
        check("path", path);
        if (text == null && path == null && labels.isEmpty()) {
            throw new InvalidArgumentException("text", null, "a text, a path or a label");
        }
        if (labels.size() > ItemDetails.MAX_LABELS) {
            throw new InvalidArgumentException("label", labels.size() + " labels",
                    "at most " + ItemDetails.MAX_LABELS + " labels");
        }
        labels = Map.copyOf(labels);
        text = text == null ? null : text.toLowerCase(Locale.ROOT);
    }

    private static void check(String field, @Nullable String value) {
        if (value != null && (value.isBlank() || value.length() > MAX_CHARACTERS)) {
            throw new InvalidArgumentException(field, value, "1 to " + MAX_CHARACTERS + " characters");
        }
    }

    /** Returns whether an item has all labels of the query. */
    boolean inDetails(ItemDetails details) {
        return details.labels().entrySet().containsAll(labels.entrySet());
    }

    /** Returns whether the query matches whole items and not their content. */
    boolean isForItems() {
        return text == null && path == null;
    }

    /** Returns whether a string contains the search text, or a placeholder that has it in another spelling. */
    boolean inText(String candidate) {
        return text == null || candidate.toLowerCase(Locale.ROOT).contains(text)
                || (candidate.contains("${")
                        && PLACEHOLDER.matcher(candidate).results().anyMatch(one -> inName(one.group(1))));
    }

    /** Returns whether the name of a property contains the search text, in any spelling. */
    boolean inName(String name) {
        return text == null || name.toLowerCase(Locale.ROOT).contains(text)
                || (NAME.matcher(text).matches() && relaxed(name).contains(relaxed(text)));
    }

    /** Returns whether the search text is the end of a property's name, in any spelling. */
    boolean endsName(String name) {
        return text != null && NAME.matcher(text).matches() && relaxed(name).endsWith(relaxed(text));
    }

    /** Returns a name without what Spring ignores when it binds it, and with a dot between its keys and indexes. */
    static String relaxed(String name) {
        StringBuilder relaxed = new StringBuilder(name.length());
        boolean separated = false;
        for (char c : name.toLowerCase(Locale.ROOT).toCharArray()) {
            if (Character.isLetterOrDigit(c) || c == '*') {
                relaxed.append(separated ? "." : "").append(c);
                separated = false;
            } else if (c == '.' || c == '[' || c == ']') {
                separated = !relaxed.isEmpty();
            }
        }
        return relaxed.toString();
    }
}
