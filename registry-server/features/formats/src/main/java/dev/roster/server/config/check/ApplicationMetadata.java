package dev.roster.server.config.check;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.format.ParseCache;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An application's uploaded property metadata: its {@code META-INF/spring-configuration-metadata.json} and those of its
 * libraries (Spring Boot reference, "Configuration Metadata").
 *
 * @param refuses whether violations reject a document or are only reported
 * @param number incremented on each update
 */
record ApplicationMetadata(boolean refuses, long number, PropertyIndex index) {

    /**
     * Limit (Configuration): Properties in an application's metadata; a file has up to 2 MiB and 50,000 values.
     *
     * <p>Several times those of an application with every starter.
     */
    static final int MAX_PROPERTIES = 20_000;

    static final ApplicationMetadata NONE = new ApplicationMetadata(false, 0, Map.of());

    private static final int VERSION = 1;

    private static final String PROPERTIES = "properties[";

    ApplicationMetadata(boolean refuses, long number, Map<String, CheckedProperty> properties) {
        this(refuses, number, new PropertyIndex(properties.values()));
    }

    /** Returns the properties by uniform name. */
    Map<String, CheckedProperty> properties() {
        return Collections.unmodifiableMap(index.byName);
    }

    /**
     * Parses a metadata file.
     *
     * @throws InvalidArgumentException if it is not valid metadata
     */
    static Collection<CheckedProperty> parse(String json) {
        Optional<DocumentError> flaw = DocumentFormat.JSON.check(json);
        if (flaw.isPresent()) {
            throw refused("line " + flaw.get().line() + ": " + flaw.get().problem());
        }
        DocumentProperties read = DocumentProperties.read(DocumentFormat.JSON, json);
        if (!read.complete()) {
            throw refused("more than " + DocumentProperties.MAX_PROPERTIES + " values");
        }
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        for (DocumentProperty property : read.properties()) {
            int end = property.path().indexOf("].");
            if (property.path().startsWith(PROPERTIES) && end > 0) {
                rows.computeIfAbsent(property.path().substring(PROPERTIES.length(), end), _ -> new LinkedHashMap<>())
                        .put(property.path().substring(end + 2), property.value());
            }
        }
        List<CheckedProperty> properties = new ArrayList<>();
        for (Map<String, String> row : rows.values()) {
            String name = row.get("name");
            if (name == null || name.isEmpty()) {
                throw refused("a property without a name");
            }
            String level = row.getOrDefault("deprecation.level", "");
            boolean deprecated = row.keySet().stream().anyMatch(key -> key.startsWith("deprecation."))
                    || row.getOrDefault("deprecated", "").equals("true");
            properties.add(new CheckedProperty(name, row.get("type"), deprecated, level.equals("error"),
                    row.get("deprecation.replacement")));
        }
        return properties;
    }

    private static InvalidArgumentException refused(String given) {
        return new InvalidArgumentException("metadata", given,
                "a spring-configuration-metadata.json with properties that have names");
    }

    /** Merges further properties, which replace those of the same name. */
    static Map<String, CheckedProperty> merge(Map<String, CheckedProperty> before,
            Collection<CheckedProperty> further) {
        Map<String, CheckedProperty> all = new TreeMap<>(before);
        further.forEach(property -> all.put(PropertyName.uniform(property.name()), property));
        if (all.size() > MAX_PROPERTIES) {
            throw new InvalidArgumentException("metadata", all.size() + " properties",
                    "at most " + MAX_PROPERTIES + " properties of an application");
        }
        return all;
    }

    Value write() {
        ValueWriter writer = new ValueWriter(VERSION).flag(refuses).number(number).count(properties().size());
        new TreeMap<>(properties()).values().forEach(property -> property.write(writer));
        return writer.toValue();
    }

    static ApplicationMetadata read(Value value) {
        record Upload(Value value) {}
        return ParseCache.ofRecord(new Upload(value), () -> decode(value), read -> read.index.bytes() + value.size());
    }

    private static ApplicationMetadata decode(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        boolean refuses = reader.flag("refuses");
        long number = reader.number("number");
        Map<String, CheckedProperty> properties = new LinkedHashMap<>();
        for (int left = reader.count("properties"); left > 0; left--) {
            CheckedProperty property = CheckedProperty.read(reader);
            properties.put(PropertyName.uniform(property.name()), property);
        }
        reader.end();
        return new ApplicationMetadata(refuses, number, properties);
    }

    /**
     * The metadata of one property (Spring Boot reference, "Configuration Metadata", "Property Attributes").
     *
     * @param name in the canonical form, such as {@code spring.datasource.url}
     * @param type fully qualified Java type, null if unknown
     * @param deprecated whether it should not be used any more
     * @param removed whether it is not read any more (deprecation level {@code error})
     * @param replacement the property to use instead, null if none
     */
    record CheckedProperty(String name, @Nullable String type, boolean deprecated, boolean removed,
            @Nullable String replacement) {

        void write(ValueWriter writer) {
            writer.text(name).optionalText(type).flag(deprecated).flag(removed).optionalText(replacement);
        }

        static CheckedProperty read(ValueReader reader) {
            return new CheckedProperty(reader.text("name"), reader.optionalText("type"), reader.flag("deprecated"),
                    reader.flag("removed"), reader.optionalText("replacement"));
        }
    }

    /** Names of properties as Spring Boot compares them (reference, "Relaxed Binding"). */
    static final class PropertyName {
        private static final Pattern INDEX = Pattern.compile("\\[[0-9]+]");

        private PropertyName() {}

        /** Normalizes a name: lower case, no hyphens, underscores or list indexes, and map keys after dots. */
        static String uniform(String name) {
            String dotted = name.indexOf('[') < 0
                    ? name
                    : INDEX.matcher(name).replaceAll("").replace(".[", ".").replace('[', '.');
            return dotted.replace("]", "").replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
        }

        /** Returns the first part of a name. */
        static String root(String name) {
            int dot = name.indexOf('.');
            return dot < 0 ? name : name.substring(0, dot);
        }
    }
}
