package dev.roster.server.config.spring;

import dev.roster.internal.JsonAsYaml;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.format.ParseCache;
import dev.roster.server.config.format.WrittenScalars;
import dev.roster.server.config.spring.SpringDocument.TypedValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.boot.origin.TextResourceOrigin.Location;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

/**
 * A text as loaded by Spring Boot. TOML, XML and plain text yield no properties.
 *
 * @param documents in their order; later ones win
 * @param complete whether these are all; a text with more than {@link DocumentProperties} allows is not read
 * @param flaw why the text cannot be loaded, else null; set only for texts stored before such errors were rejected
 */
public record SpringDocuments(List<SpringDocument> documents, boolean complete, @Nullable DocumentError flaw) {
    private static final SpringDocuments NONE = new SpringDocuments(List.of(), true, null);

    /** Without aliases, the names in such a text take a megabyte or two at most. */
    private static final int SHORT_CHARACTERS = 4096;

    private static final int TEXT_BYTES = 500;
    private static final int PROPERTY_BYTES = 320;

    private static final ParseCache.Reader<SpringDocuments> READER = new ParseCache.Reader<>(SpringDocuments::parse,
            SpringDocuments::bytes);

    public SpringDocuments {
        documents = List.copyOf(documents);
    }

    /** Loads a text. */
    public static SpringDocuments load(DocumentFormat format, String content) {
        return hasProperties(format) ? READER.read(format, content) : NONE;
    }

    private static SpringDocuments parse(DocumentFormat format, String content) {
        try {
            // Boot's loaders are unbounded, so measure alias expansion first.
            DocumentProperties places = DocumentProperties.read(format, content);
            return places.complete()
                    ? new SpringDocuments(placed(loaded(format, content), places), true, null)
                    : new SpringDocuments(List.of(), false, null);
        } catch (IOException | RuntimeException e) {
            return new SpringDocuments(List.of(), false, format.check(content)
                    .orElseGet(() -> new DocumentError(1, 1,
                            "found what Spring Boot cannot read: no application starts with it", "another document")));
        }
    }

    /** Loads a valid text, in which no key or value is converted to a number or a boolean that reads differently. */
    public static SpringDocuments loadAsWritten(DocumentFormat format, String content) {
        return switch (format) {
            case YAML -> load(format, WrittenScalars.quote(content));
            case JSON -> load(DocumentFormat.YAML, WrittenScalars.quote(JsonAsYaml.of(content)));
            default -> load(format, content);
        };
    }

    /**
     * A fast path: true if the text is short, has no alias or tag, loads in Spring Boot and has no conditions. False is
     * inconclusive.
     */
    static boolean isPlainlyReadable(DocumentFormat format, String content) {
        if (!hasProperties(format) || content.length() > SHORT_CHARACTERS || content.contains("*")
                || content.contains("!")) {
            return false;
        }
        try {
            return loaded(format, content).stream().flatMap(values -> values.keySet().stream())
                    .noneMatch(SpringDocument::isTelling);
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    private static boolean hasProperties(DocumentFormat format) {
        return format == DocumentFormat.YAML || format == DocumentFormat.PROPERTIES || format == DocumentFormat.JSON;
    }

    /** Returns their approximate memory. */
    public long bytes() {
        return documents.stream().mapToLong(document -> TEXT_BYTES + document.properties().values().stream()
                .mapToLong(one -> PROPERTY_BYTES + 2L * one.path().length() + one.value().length()).sum()).sum();
    }

    /** Returns how many properties there are. */
    public int size() {
        return documents.stream().mapToInt(document -> document.properties().size()).sum();
    }

    private static List<Map<String, TypedValue>> loaded(DocumentFormat format, String content) throws IOException {
        String text = format == DocumentFormat.JSON ? JsonAsYaml.of(content) : content;
        ByteArrayResource resource = new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8));
        return switch (format) {
            case YAML, JSON -> values(new YamlPropertySourceLoader().load("document", resource));
            case PROPERTIES ->
                values(new PropertiesPropertySourceLoader().load("document", resource, StandardCharsets.UTF_8));
            default -> throw new IllegalArgumentException(format + " has no properties");
        };
    }

    private static List<Map<String, TypedValue>> values(List<PropertySource<?>> sources) {
        List<Map<String, TypedValue>> documents = new ArrayList<>();
        for (PropertySource<?> source : sources) {
            Map<String, TypedValue> values = new LinkedHashMap<>();
            for (String name : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
                Origin origin = OriginLookup.getOrigin(source, name);
                values.put(name, typed(source.getProperty(name),
                        origin instanceof TextResourceOrigin text ? text.getLocation() : null));
            }
            documents.add(values);
        }
        return documents;
    }

    private static TypedValue typed(@Nullable Object loaded, @Nullable Location place) {
        Object value = switch (loaded) {
            case Number number -> number;
            case Boolean truth -> truth;
            case byte[] bytes -> Base64.getEncoder().encodeToString(bytes);
            case null, default -> String.valueOf(loaded);
        };
        return place == null
                ? new TypedValue(value, 0, 0)
                : new TypedValue(value, place.getLine() + 1, place.getColumn() + 1);
    }

    /** Adds the positions of keys, which Boot does not report. */
    private static List<SpringDocument> placed(List<Map<String, TypedValue>> loaded, DocumentProperties places) {
        List<Map<String, DocumentProperty>> keys = new ArrayList<>();
        int last = -1;
        for (DocumentProperty place : places.properties()) {
            if (place.document() != last) {
                last = place.document();
                keys.add(new LinkedHashMap<>());
            }
            keys.getLast().put(place.path(), place);
        }
        List<SpringDocument> documents = new ArrayList<>();
        int next = 0;
        for (Map<String, TypedValue> values : loaded) {
            Map<String, DocumentProperty> at = !values.isEmpty() && next < keys.size() ? keys.get(next++) : Map.of();
            Map<String, DocumentProperty> properties = new LinkedHashMap<>();
            int number = documents.size();
            values.forEach((name, value) -> properties.put(name, property(number, name, value, at.get(name))));
            documents.add(SpringDocument.of(properties, values));
        }
        return documents;
    }

    private static DocumentProperty property(int document, String name, TypedValue loaded,
            @Nullable DocumentProperty key) {
        String text = loaded.value().toString();
        return key == null
                ? new DocumentProperty(document, name, text, Math.max(1, loaded.line()), Math.max(1, loaded.column()))
                : new DocumentProperty(document, name, text, key.line(), key.column());
    }
}
