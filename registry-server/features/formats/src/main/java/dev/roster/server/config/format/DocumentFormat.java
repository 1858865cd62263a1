package dev.roster.server.config.format;

import dev.roster.server.platform.Nesting;
import java.util.List;
import java.util.Optional;

/** The format of a document. The names are persisted: add, never rename. */
public enum DocumentFormat {
    /** YAML 1.1 as Spring Boot reads it: one or more documents with a mapping at the top. */
    YAML,
    /** Java properties in UTF-8 as Spring Boot reads them: {@code #---} with no adjacent comment splits documents. */
    PROPERTIES,
    /** JSON (RFC 8259) with an object at the top. */
    JSON,
    /** TOML 1.0. */
    TOML,
    /** XML 1.0 without a document type. */
    XML,
    /** Plain text, not interpreted. */
    TEXT;

    /**
     * Limit (Configuration): Nesting depth of a document.
     *
     * <p>Far beyond what configuration needs, harmless for every reader.
     */
    static final int MAX_DEPTH = Nesting.MAX_DEPTH;

    /** Maximum warnings for a document. Finding the position of each one scans the text. */
    static final int MAX_HINTS = 20;

    /**
     * Limit (Configuration): Names and values in a document, with YAML aliases expanded.
     *
     * <p>More than the properties that are ever read ({@link DocumentProperties#MAX_PROPERTIES}). Half a million
     * numbers fit into 1 MiB and need a hundred times that when parsed. Documents that are already stored remain
     * readable.
     */
    static final int MAX_VALUES = 128 * 1024;

    /** Maximum length of a number, because parsing time is superlinear. */
    static final int MAX_NUMBER_CHARACTERS = 1024;

    static final String TOO_MANY_VALUES = "found more than " + MAX_VALUES + " names and values";

    private static final ParseCache.Reader<Optional<DocumentError>> FLAW = flaws(false);
    private static final ParseCache.Reader<Optional<DocumentError>> STRICT_FLAW = flaws(true);

    /**
     * Validates a document.
     *
     * @return the first error, empty if there is none; an empty document is valid unless the format is JSON or XML
     */
    public Optional<DocumentError> check(String content) {
        return check(content, true);
    }

    /** Validates a document. Unless {@code uniqueKeys}, properties may repeat a key, as Spring Boot allows. */
    public Optional<DocumentError> check(String content, boolean uniqueKeys) {
        return (uniqueKeys && this == PROPERTIES ? STRICT_FLAW : FLAW).read(this, content);
    }

    private static ParseCache.Reader<Optional<DocumentError>> flaws(boolean uniqueKeys) {
        return new ParseCache.Reader<>((format, content) -> format.firstFlaw(content, uniqueKeys),
                flaw -> flaw.map(DocumentError::bytes).orElse(0L));
    }

    private Optional<DocumentError> firstFlaw(String content, boolean uniqueKeys) {
        return loneSurrogate(content).or(() -> switch (this) {
            case YAML -> YamlCheck.firstFlaw(content);
            case PROPERTIES -> PropertiesCheck.firstFlaw(content, uniqueKeys);
            case JSON -> JsonCheck.firstFlaw(content);
            case TOML -> TomlReader.firstFlaw(content);
            case XML -> XmlCheck.firstFlaw(content);
            case TEXT -> Optional.empty();
        });
    }

    /** Returns warnings about text that Spring Boot reads differently than it looks. Needs a valid document. */
    public List<DocumentError> surprises(String content) {
        return switch (this) {
            case PROPERTIES -> PropertiesCheck.ignoredSeparators(content);
            case YAML -> YamlCheck.oddColons(content);
            case JSON, TOML, XML, TEXT -> List.of();
        };
    }

    /** Returns warnings about repeated keys in an otherwise valid document. Unless {@code named}, quotes no key. */
    public List<DocumentError> duplicateKeys(String content, boolean named) {
        return this == PROPERTIES ? PropertiesCheck.duplicateKeys(content, named) : List.of();
    }

    /** A lone surrogate cannot be encoded in UTF-8, so the stored text would differ from the published one. */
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
