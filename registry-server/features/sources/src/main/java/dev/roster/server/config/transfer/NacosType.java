package dev.roster.server.config.transfer;

import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.format.DocumentFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** What Nacos calls the type of a configuration. */
public enum NacosType {
    TEXT(DocumentFormat.TEXT), HTML(DocumentFormat.TEXT), YAML(DocumentFormat.YAML), PROPERTIES(
            DocumentFormat.PROPERTIES), JSON(DocumentFormat.JSON), TOML(DocumentFormat.TOML), XML(DocumentFormat.XML);

    /** Preserves the Nacos type of content stored as text: HTML, a JSON array, a malformed document. */
    private static final String LABEL = "nacos/type";

    private final DocumentFormat format;

    NacosType(DocumentFormat format) {
        this.format = format;
    }

    /** Returns the declared type, else the extension's. Nacos declares {@code text} when no type was chosen. */
    public static Optional<NacosType> find(String said, NacosName name) {
        return parse(said).filter(type -> type != TEXT)
                .or(() -> DocumentFile.of(name.dataId()).map(file -> of(file.format())));
    }

    /** Returns the type of an item. */
    public static NacosType of(DocumentFormat format, ItemDetails details) {
        return format == DocumentFormat.TEXT
                ? parse(details.labels().getOrDefault(LABEL, "")).orElse(TEXT)
                : of(format);
    }

    static NacosType of(DocumentFormat format) {
        return Stream.of(values()).filter(type -> type.format == format).findFirst().orElseThrow();
    }

    public DocumentFormat format() {
        return format;
    }

    /** Returns the type's name in Nacos. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the details for an item of this type that is stored in the given format.
     *
     * @param description empty for none
     */
    public ItemDetails details(NacosName name, DocumentFormat stored, String description) {
        SortedMap<String, String> labels = name.labels();
        if (of(stored) != this) {
            labels.put(LABEL, word());
        }
        return new ItemDetails(labels, null, description.isEmpty() ? null : description, 0);
    }

    private static Optional<NacosType> parse(String word) {
        return word.equalsIgnoreCase("yml")
                ? Optional.of(YAML)
                : Stream.of(values()).filter(type -> type.name().equalsIgnoreCase(word)).findFirst();
    }
}
