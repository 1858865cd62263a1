package dev.roster.server.config.check;

import dev.roster.server.config.check.ApplicationMetadata.PropertyName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.format.ParseCache;
import java.util.List;

/**
 * A property of a document with the names under which metadata is searched, worked out once for all applications.
 *
 * @param name its uniform name
 * @param root the first part of that
 * @param parent its name up to the last dot at which an enclosing property may end; empty if there is none
 */
record NamedProperty(DocumentProperty property, String name, String root, String parent) {
    /** How far into a name of a document the name of an enclosing property is looked for. */
    private static final int MAX_PREFIX_CHARACTERS = 512;

    private static final ParseCache.Reader<List<NamedProperty>> READER = new ParseCache.Reader<>(NamedProperty::name,
            all -> all.stream().mapToLong(one -> 100 + 4 * ParseCache.bytes(one.name)
                    + ParseCache.bytes(one.property.value())).sum());

    /** Returns the properties of a document; none if Spring applications do not load its format. */
    static List<NamedProperty> of(DocumentFormat format, String content) {
        return format == DocumentFormat.YAML || format == DocumentFormat.PROPERTIES || format == DocumentFormat.JSON
                ? READER.read(format, content)
                : List.of();
    }

    private static List<NamedProperty> name(DocumentFormat format, String content) {
        return DocumentProperties.read(format, content).properties().stream().map(property -> {
            String name = PropertyName.uniform(property.path());
            String parent = name.substring(0, name.lastIndexOf('.', MAX_PREFIX_CHARACTERS - 1) + 1);
            return new NamedProperty(property, name, PropertyName.root(name), parent);
        }).toList();
    }
}
