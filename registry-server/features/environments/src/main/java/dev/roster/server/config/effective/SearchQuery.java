package dev.roster.server.config.effective;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemDetails;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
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
                        && PLACEHOLDER.matcher(candidate).results().map(one -> one.group(1)).anyMatch(inName()));
    }

    /** Returns a test of whether the name of a property contains the search text, in any spelling. */
    Predicate<String> inName() {
        String wanted = asName();
        return name -> text == null || name.toLowerCase(Locale.ROOT).contains(text)
                || (wanted != null && relaxed(name).contains(wanted));
    }

    /** Returns a test of whether the search text is the end of a property's name, in any spelling. */
    Predicate<String> endsName() {
        String wanted = asName();
        return name -> wanted != null && relaxed(name).endsWith(wanted);
    }

    private @Nullable String asName() {
        return text != null && NAME.matcher(text).matches() ? relaxed(text) : null;
    }

    /** Returns a name without what Spring ignores when it binds it, and with a dot between its keys and indexes. */
    static String relaxed(String name) {
        // Rewritten in place: a dot is written only after one was skipped.
        char[] characters = name.toLowerCase(Locale.ROOT).toCharArray();
        int length = 0;
        boolean separated = false;
        for (char c : characters) {
            if (Character.isLetterOrDigit(c) || c == '*') {
                if (separated) {
                    characters[length++] = '.';
                }
                characters[length++] = c;
                separated = false;
            } else if (c == '.' || c == '[' || c == ']') {
                separated = length > 0;
            }
        }
        return new String(characters, 0, length);
    }
}
