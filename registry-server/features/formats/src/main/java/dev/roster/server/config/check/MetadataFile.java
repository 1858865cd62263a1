package dev.roster.server.config.check;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.check.ApplicationMetadata.CheckedProperty;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A metadata file that an application has supplied, reduced to what validation needs. The rest of it is in
 * {@link Descriptions}.
 *
 * @param count how many properties it has
 * @param content the properties
 */
record MetadataFile(int count, Compressed content) {

    /** Maximum length of a supplied name. */
    static final int MAX_NAME_CHARACTERS = 255;

    private static final int VERSION = 1;

    /**
     * Parses a file.
     *
     * @throws InvalidArgumentException if it is not valid metadata
     */
    static MetadataFile parse(String json) {
        Collection<CheckedProperty> properties = ApplicationMetadata.parse(json);
        ValueWriter writer = new ValueWriter(VERSION);
        for (CheckedProperty property : properties) {
            requireName("metadata", property.name());
            new CheckedProperty(property.name(), ifPlain(property.type()), property.deprecated(), property.removed(),
                    ifPlain(property.replacement())).write(writer);
        }
        return new MetadataFile(properties.size(), Compressed.of(writer.toBytes()));
    }

    static void requireName(String field, @Nullable String name) {
        if (ifPlain(name) == null) {
            throw new InvalidArgumentException(field, name,
                    "property names of 1 to " + MAX_NAME_CHARACTERS + " characters, without control characters");
        }
    }

    /** These texts end up in findings, and with them in terminals and logs. */
    private static @Nullable String ifPlain(@Nullable String text) {
        return text == null || text.isEmpty() || text.length() > MAX_NAME_CHARACTERS
                || text.chars().anyMatch(Character::isISOControl) ? null : text;
    }

    List<CheckedProperty> properties() {
        ValueReader reader = new ValueReader(content.inflate(), VERSION);
        List<CheckedProperty> properties = new ArrayList<>();
        while (!reader.atEnd()) {
            properties.add(CheckedProperty.read(reader));
        }
        return properties;
    }

    Value write() {
        return content.write(new ValueWriter(VERSION).number(count)).toValue();
    }

    static MetadataFile read(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        MetadataFile file = new MetadataFile((int) reader.number("count"), Compressed.read(reader));
        reader.end();
        return file;
    }
}
