package dev.roster.server.config.transfer;

import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.format.DocumentFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A document's file name, split into stem and format.
 *
 * @param stem the name without the extension, not empty
 * @param format derived from the extension
 */
public record DocumentFile(String stem, DocumentFormat format) {
    private static final Map<String, DocumentFormat> FORMATS = Map.of("yaml", DocumentFormat.YAML, "yml",
            DocumentFormat.YAML, "properties", DocumentFormat.PROPERTIES, "json", DocumentFormat.JSON, "toml",
            DocumentFormat.TOML, "xml", DocumentFormat.XML, "txt", DocumentFormat.TEXT);

    /** Parses a file name; empty if it has no document extension. */
    public static Optional<DocumentFile> of(String name) {
        int dot = name.lastIndexOf('.');
        DocumentFormat format = dot < 1 ? null : FORMATS.get(name.substring(dot + 1).toLowerCase(Locale.ROOT));
        return format == null ? Optional.empty() : Optional.of(new DocumentFile(name.substring(0, dot), format));
    }

    /** Returns the name of the file that an item is exported to. */
    public static String nameFor(String item, DocumentFormat format) {
        return item + switch (format) {
            case YAML -> ".yaml";
            case PROPERTIES -> ".properties";
            case JSON -> ".json";
            case TOML -> ".toml";
            case XML -> ".xml";
            case TEXT -> ".txt";
        };
    }

    /**
     * A document that was found in an archive, not checked yet.
     *
     * @param format how it is written
     * @param content the document
     * @param details its details from the archive
     * @param takenFor how the entry was interpreted, for the report
     * @param specific names of its environment-specific properties
     */
    record Found(DocumentFormat format, String content, ItemDetails details, String takenFor, List<String> specific) {
        Found(DocumentFormat format, String content, ItemDetails details, String takenFor) {
            this(format, content, details, takenFor, List.of());
        }

        Found(DocumentFormat format, String content, String takenFor) {
            this(format, content, ItemDetails.NONE, takenFor);
        }
    }
}
