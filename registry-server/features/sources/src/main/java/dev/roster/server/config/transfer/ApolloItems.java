package dev.roster.server.config.transfer;

import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.ErrorKinds;
import dev.roster.server.config.format.JsonRows;
import dev.roster.server.config.secret.SecretText;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Extracts documents from the Apollo 2 portal's export of a namespace, which is a JSON list of items whatever the
 * file's extension ({@code NamespaceBOUtils} and {@code ItemDTO} of apolloconfig/apollo). In a properties namespace an
 * item is a property or, without a key, a comment or an empty line; other namespaces have one item, {@code content}.
 * Before version 2 the files held the documents themselves.
 */
final class ApolloItems {
    private static final String CONTENT = "content";

    /** No real properties file starts like this, but a truncated list does. */
    private static final Pattern PROPERTIES = Pattern.compile("\\[\\s*(]\\s*\\z|\\{\\s*\")");

    private ApolloItems() {}

    /** Returns whether a text is such a list, perhaps a broken one. */
    static boolean isList(DocumentFormat format, String text) {
        String begin = text.stripLeading();
        if (!begin.startsWith("[")) {
            return false;
        }
        if (format == DocumentFormat.PROPERTIES && PROPERTIES.matcher(begin).lookingAt()) {
            return true;
        }
        JsonRows rows = JsonRows.read(text, ImportLimits.MAX_ENTRIES);
        return rows.flaw() == null && !rows.rows().isEmpty() && rows.rows().stream().allMatch(ApolloItems::isItem);
    }

    /** Returns whether an object is an Apollo item; Gson always writes these numeric fields. */
    static boolean isItem(JsonRows.Row row) {
        return row.fields().containsKey("namespaceId") && row.fields().containsKey("lineNum");
    }

    /**
     * Returns the document of a list.
     *
     * @throws MalformedEntryException if the list is broken, or not one of that format
     */
    static String document(DocumentFormat format, String text) {
        JsonRows rows = JsonRows.read(text, ImportLimits.MAX_ENTRIES);
        DocumentError flaw = rows.flaw();
        if (flaw != null) {
            DocumentError shown = SecretText.concerns(text)
                    ? ErrorKinds.withoutValues(DocumentFormat.JSON, text, flaw)
                    : flaw;
            throw new MalformedEntryException(
                    new ImportError(flaw.line(), flaw.column(), shown.problem(),
                            "the list of items that Apollo exports"));
        }
        return format == DocumentFormat.PROPERTIES ? properties(rows.rows()) : content(rows.rows());
    }

    private static String content(List<JsonRows.Row> rows) {
        return rows.stream().filter(row -> CONTENT.equals(row.fields().get("key"))).findFirst()
                .map(row -> row.fields().getOrDefault("value", ""))
                .orElseThrow(() -> new MalformedEntryException(
                        ImportError.of("has no item " + CONTENT, "the one that holds the document")));
    }

    private static String properties(List<JsonRows.Row> rows) {
        PropertiesText text = new PropertiesText();
        for (JsonRows.Row row : rows) {
            String key = row.fields().getOrDefault("key", "");
            String comment = row.fields().getOrDefault("comment", "");
            if (!comment.isBlank()) {
                text.addComment(comment);
            } else if (key.isEmpty()) {
                text.addLine();
            }
            if (!key.isEmpty()) {
                text.add(key, row.fields().getOrDefault("value", ""));
            }
        }
        return text.toString();
    }
}
