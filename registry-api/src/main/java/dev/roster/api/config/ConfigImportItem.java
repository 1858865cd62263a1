package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of one entry of an import.
 *
 * @param entry where it was found: a path of the archive, a key, or an item of another namespace
 * @param name name of the item, null if it has none
 * @param outcome its outcome, or the expected one in a preview
 * @param format its format, null if it is not imported
 * @param encoding what its bytes were read as, such as {@code UTF-8}; null likewise, or if there were none
 * @param takenFor how it was interpreted, or why it is ignored, as human-readable text; null if it is malformed
 * @param version the version that is current then; null if there is none
 * @param problem why it is malformed, otherwise null
 * @param expected what would be accepted instead, null likewise
 * @param line line of the problem, from 1; null if it is the entry as a whole
 * @param column column of the problem, from 1; null likewise
 * @param before in a preview, the item's current document with secrets masked, empty for a new item; null if the item
 *     does not differ, or the response has no room for it
 * @param after the imported document with secrets masked; null likewise
 */
public record ConfigImportItem(String entry, @Nullable String name, Outcome outcome, @Nullable ConfigFormat format,
        @Nullable String encoding, @Nullable String takenFor, @Nullable Long version, @Nullable String problem,
        @Nullable String expected, @Nullable Integer line, @Nullable Integer column, @Nullable String before,
        @Nullable String after) {

    /** Creates an entry without documents. */
    public ConfigImportItem(String entry, @Nullable String name, Outcome outcome, @Nullable ConfigFormat format,
            @Nullable String encoding, @Nullable String takenFor, @Nullable Long version, @Nullable String problem,
            @Nullable String expected, @Nullable Integer line, @Nullable Integer column) {
        this(entry, name, outcome, format, encoding, takenFor, version, problem, expected, line, column, null, null);
    }

    /** The outcome of an entry; on the wire in lower case. */
    public enum Outcome {
        CREATED, CHANGED, UNCHANGED, SKIPPED, CONFLICT, MALFORMED, IGNORED
    }
}
