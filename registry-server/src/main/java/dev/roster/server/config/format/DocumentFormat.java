package dev.roster.server.config.format;

import java.util.List;
import java.util.Optional;

/** How a document is written. The names are part of stored records: add, never rename. */
public enum DocumentFormat {
    /** YAML 1.1 as Spring Boot reads it: one or more documents with a mapping at the top. */
    YAML,
    /** Java properties in UTF-8 as Spring Boot reads them: {@code #---} parts documents, where no comment is next to it. */
    PROPERTIES,
    /** JSON (RFC 8259) with an object at the top. */
    JSON,
    /** TOML 1.0. */
    TOML,
    /** XML 1.0 without a document type. */
    XML,
    /** Plain text, not interpreted. */
    TEXT;

    /** Deepest nesting of lists and mappings: far beyond what configuration needs, harmless for every reader. */
    static final int MAX_DEPTH = 50;

    /**
     * Most names and values of a document that is taken: more than its properties that anybody reads
     * ({@link DocumentProperties#MAX_PROPERTIES}). Half a million numbers fit into 1 MiB, and take a hundred times as much while
     * they are understood. What was stored before goes on being read.
     */
    static final int MAX_VALUES = 128 * 1024;

    /** Longest number; it takes longer than in proportion to understand one. */
    static final int MAX_NUMBER_CHARACTERS = 1024;

    /** Says that there are too many names and values. */
    static final String TOO_MANY_VALUES = "found more than " + MAX_VALUES + " names and values";

    /**
     * Looks for a flaw.
     *
     * @return the first one, empty if the document is good; an empty document is good unless the format is JSON or XML
     */
    public Optional<DocumentError> check(String content) {
        return loneSurrogate(content).or(() -> switch (this) {
            case YAML -> YamlCheck.firstFlaw(content);
            case PROPERTIES -> PropertiesCheck.firstFlaw(content);
            case JSON -> JsonCheck.firstFlaw(content);
            case TOML -> TomlReader.firstFlaw(content);
            case XML -> XmlCheck.firstFlaw(content);
            case TEXT -> Optional.empty();
        });
    }

    /** Returns what Spring Boot reads otherwise than it looks. The document must have no flaw. */
    public List<DocumentError> surprises(String content) {
        return switch (this) {
            case PROPERTIES -> PropertiesCheck.ignoredSeparators(content);
            case YAML -> YamlCheck.oddColons(content);
            case JSON, TOML, XML, TEXT -> List.of();
        };
    }

    /** Half a character cannot be written in UTF-8: what is read back would differ from what was published. */
    private static Optional<DocumentError> loneSurrogate(String content) {
        for (int i = 0; i < content.length(); i++) {
            if (Character.isSurrogate(content.charAt(i))) {
                if (!Character.isSupplementaryCodePoint(content.codePointAt(i))) {
                    return Optional.of(DocumentError.at(content, i, "found half of a surrogate pair",
                            "text that can be written in UTF-8"));
                }
                i++;
            }
        }
        return Optional.empty();
    }
}
