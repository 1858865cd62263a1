package dev.roster.server.config.check;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NearestName;
import dev.roster.server.config.check.CheckFinding.Kind;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An application's property metadata: its {@code META-INF/spring-configuration-metadata.json} and those of its
 * libraries (Spring Boot reference, "Configuration Metadata").
 *
 * @param refuses whether violations reject a document or are only reported
 * @param number incremented on each update
 * @param properties by uniform name
 */
record ApplicationMetadata(boolean refuses, long number, Map<String, CheckedProperty> properties) {

    /** Maximum properties per application: several times those of an application with every starter. */
    static final int MAX_PROPERTIES = 20_000;

    private static final int VERSION = 1;

    /** Maximum findings per document that get a name suggestion, since each one scans all known names. */
    private static final int MAX_GUESSES = 100;

    private static final String PROPERTIES = "properties[";

    ApplicationMetadata {
        properties = Map.copyOf(properties);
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

    /** Validates a document of the application. Findings are in document order. */
    List<CheckFinding> check(DocumentFormat format, String content) {
        if (format != DocumentFormat.YAML && format != DocumentFormat.PROPERTIES && format != DocumentFormat.JSON) {
            return List.of();
        }
        Set<String> roots = new HashSet<>();
        Set<String> above = new HashSet<>();
        for (String name : properties.keySet()) {
            roots.add(PropertyName.root(name));
            for (int dot = name.lastIndexOf('.'); dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
                above.add(name.substring(0, dot));
            }
        }
        List<CheckFinding> findings = new ArrayList<>();
        for (DocumentProperty property : DocumentProperties.read(format, content).properties()) {
            boolean emptyGroup = property.value().isEmpty() && above.contains(PropertyName.uniform(property.path()));
            if (!emptyGroup) {
                check(property, roots, findings);
            }
        }
        return findings;
    }

    private void check(DocumentProperty property, Set<String> roots, List<CheckFinding> findings) {
        String name = PropertyName.uniform(property.path());
        CheckedProperty known = properties.get(name);
        if (known == null) {
            if (roots.contains(PropertyName.root(name)) && !isPart(name)) {
                findings.add(found(Kind.UNKNOWN, property, "is unknown",
                        (findings.size() < MAX_GUESSES ? nearest(name) : Optional.<String>empty())
                                .map(near -> "perhaps " + near).orElse("a property of the application")));
            }
            return;
        }
        String replacement = known.replacement();
        String instead = replacement == null ? "no such property" : replacement;
        if (known.removed()) {
            findings.add(found(Kind.REMOVED, property, "is not read any more", instead));
        } else if (known.deprecated()) {
            findings.add(found(Kind.DEPRECATED, property, "is deprecated", instead));
        }
        String type = known.type();
        boolean whole = !property.path().endsWith("]");
        if (type != null && whole) {
            ValueTypes.refusal(type, property.value())
                    .ifPresent(
                            expected -> findings.add(found(Kind.WRONG_TYPE, property, "has a wrong value", expected)));
        }
    }

    private static CheckFinding found(Kind kind, DocumentProperty property, String problem, String expected) {
        return new CheckFinding(kind, property.line(), property.column(), property.path(),
                property.path() + " " + problem, expected);
    }

    /** Returns whether a name is below a property that allows arbitrary keys, such as a map. */
    private boolean isPart(String name) {
        for (int dot = name.lastIndexOf('.'); dot > 0; dot = name.lastIndexOf('.', dot - 1)) {
            CheckedProperty above = properties.get(name.substring(0, dot));
            if (above != null) {
                return above.type() == null || ValueTypes.isOpen(Objects.requireNonNull(above.type()));
            }
        }
        return false;
    }

    private Optional<String> nearest(String name) {
        return NearestName.among(properties.keySet(), name)
                .map(uniform -> Objects.requireNonNull(properties.get(uniform)).name());
    }

    Value write() {
        ValueWriter writer = new ValueWriter(VERSION).flag(refuses).number(number).count(properties.size());
        new TreeMap<>(properties).forEach((_, property) -> writer.text(property.name()).optionalText(property.type())
                .flag(property.deprecated()).flag(property.removed()).optionalText(property.replacement()));
        return writer.toValue();
    }

    static ApplicationMetadata read(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        boolean refuses = reader.flag("refuses");
        long number = reader.number("number");
        Map<String, CheckedProperty> properties = new LinkedHashMap<>();
        for (int left = reader.count("properties"); left > 0; left--) {
            CheckedProperty property = new CheckedProperty(reader.text("name"), reader.optionalText("type"),
                    reader.flag("deprecated"), reader.flag("removed"), reader.optionalText("replacement"));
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
            @Nullable String replacement) {}

    /** Names of properties as Spring Boot compares them (reference, "Relaxed Binding"). */
    static final class PropertyName {
        private static final Pattern INDEX = Pattern.compile("\\[[0-9]+]");

        private PropertyName() {}

        /** Normalizes a name: lower case, without hyphens, underscores and list indexes. */
        static String uniform(String name) {
            return INDEX.matcher(name).replaceAll("").replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
        }

        /** Returns the first part of a name. */
        static String root(String name) {
            int dot = name.indexOf('.');
            return dot < 0 ? name : name.substring(0, dot);
        }
    }
}
