package dev.roster.server.config.check;

import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The part of Spring's metadata that editors show and validation does not need.
 *
 * @param texts by the name of the property
 * @param hints the values to offer, by the name of a property, of its {@code .keys} or {@code .values}, or of an enum
 * @param complete false if texts were dropped to fit the limits
 */
record Descriptions(Map<String, Text> texts, Map<String, List<String>> hints, boolean complete) {
    static final int MAX_STORED_BYTES = 512 * 1024;
    static final int MAX_VALUES = 100;

    static final Descriptions EMPTY = new Descriptions(Map.of(), Map.of(), true);

    /** Stands for descriptions that are not stored. */
    static final Descriptions MISSING = new Descriptions(Map.of(), Map.of(), false);

    private static final int MAX_INFLATED_BYTES = 4 * 1024 * 1024;
    private static final int MAX_TEXT_CHARACTERS = 1000;
    private static final int VERSION = 1;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** @param reason why the property is deprecated */
    record Text(@Nullable String defaultValue, @Nullable String description, @Nullable String reason) {
        static final Text NONE = new Text(null, null, null);
    }

    /** Reads a file that {@link ApplicationMetadata#parse} has accepted. Members of an unexpected type are ignored. */
    static Descriptions parse(String json) {
        JsonNode file = JSON.readTree(json);
        Map<String, Text> texts = new TreeMap<>();
        for (JsonNode property : file.path("properties")) {
            String name = text(property.path("name"));
            Text text = new Text(text(property.path("defaultValue")), text(property.path("description")),
                    text(property.path("deprecation").path("reason")));
            if (name != null && !text.equals(Text.NONE)) {
                texts.put(name, text);
            }
        }
        Map<String, List<String>> hints = new TreeMap<>();
        for (JsonNode hint : file.path("hints")) {
            String name = text(hint.path("name"));
            List<String> values = hint.path("values").valueStream().map(value -> text(value.path("value")))
                    .filter(Objects::nonNull).limit(MAX_VALUES).toList();
            if (name != null && !values.isEmpty()) {
                hints.put(name, values);
            }
        }
        return new Descriptions(texts, hints, true);
    }

    /** Returns a scalar, or a list of them with commas, cut to a length that suits a tooltip; else null. */
    static @Nullable String text(JsonNode node) {
        String text = node.isArray()
                ? node.valueStream().map(Descriptions::scalar).collect(Collectors.joining(","))
                : scalar(node);
        String cut = text.length() > MAX_TEXT_CHARACTERS ? text.substring(0, MAX_TEXT_CHARACTERS - 1) + "…" : text;
        // The round trip replaces lone surrogates, which cannot be stored.
        return cut.isEmpty() ? null : new String(cut.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private static String scalar(JsonNode node) {
        return node.isString() || node.isNumber() || node.isBoolean() ? node.asString() : "";
    }

    /** Adds further descriptions, which replace those of the same name. */
    Descriptions with(Descriptions further) {
        Map<String, Text> allTexts = new TreeMap<>(texts);
        allTexts.putAll(further.texts);
        Map<String, List<String>> allHints = new TreeMap<>(hints);
        allHints.putAll(further.hints);
        return new Descriptions(allTexts, allHints, complete && further.complete);
    }

    /** Returns the stored form. What exceeds the limits loses its texts, and then its hints. */
    Value write() {
        ValueWriter writer = new ValueWriter(VERSION).flag(complete).count(texts.size());
        texts.forEach((name, text) -> writer.text(name).optionalText(text.defaultValue)
                .optionalText(text.description).optionalText(text.reason));
        writer.count(hints.size());
        hints.forEach((name, values) -> writer.text(name).texts(values));
        if (writer.size() <= MAX_INFLATED_BYTES) {
            Value stored = Compressed.of(writer.toBytes()).write(new ValueWriter(VERSION)).toValue();
            if (stored.size() <= MAX_STORED_BYTES) {
                return stored;
            }
        }
        return (texts.isEmpty() ? MISSING : new Descriptions(Map.of(), hints, false)).write();
    }

    /** Returns the size of a stored record after inflating, without inflating it. */
    static int size(Value value) {
        return Compressed.read(new ValueReader(value, VERSION)).size();
    }

    static Descriptions read(Value value) {
        ValueReader reader = new ValueReader(Compressed.read(new ValueReader(value, VERSION)).inflate(), VERSION);
        boolean complete = reader.flag("complete");
        Map<String, Text> texts = new LinkedHashMap<>();
        for (int left = reader.count("texts"); left > 0; left--) {
            texts.put(reader.text("name"), new Text(reader.optionalText("defaultValue"),
                    reader.optionalText("description"), reader.optionalText("reason")));
        }
        Map<String, List<String>> hints = new LinkedHashMap<>();
        for (int left = reader.count("hints"); left > 0; left--) {
            hints.put(reader.text("name"), reader.texts("values"));
        }
        reader.end();
        return new Descriptions(texts, hints, complete);
    }
}
