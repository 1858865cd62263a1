package dev.roster.client.flags;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes the JSON of flags as maps, lists and scalars. */
public final class FlagJson {
    static final int MAX_DEPTH = 50;

    private static final int WIDTH = 100;
    private static final JsonMapper MAPPER = JsonMapper
            .builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build()).build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

    private FlagJson() {}

    /**
     * Parses one value.
     *
     * @throws IllegalArgumentException if the text is not JSON
     */
    public static @Nullable Object read(String json) {
        try (JsonParser parser = MAPPER.createParser(json)) {
            parser.nextToken();
            Object value = value(parser, "");
            if (parser.nextToken() != null) {
                throw new StreamReadException(parser, "a second value");
            }
            return value;
        } catch (JacksonException e) {
            TokenStreamLocation at = e.getLocation();
            throw new IllegalArgumentException(
                    "invalid JSON" + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr()),
                    e);
        }
    }

    /** @param key that of the nearest enclosing field, which in a rule is the operator */
    private static @Nullable Object value(JsonParser parser, String key) {
        if (parser.hasToken(JsonToken.START_OBJECT)) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                fields.put(name, value(parser, name));
            }
            return fields;
        }
        if (parser.hasToken(JsonToken.START_ARRAY)) {
            List<@Nullable Object> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(
                        parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && Coercion.staysText(key, parser.getString())
                                ? parser.getString()
                                : value(parser, key));
            }
            return elements;
        }
        return parser.readValueAs(Object.class);
    }

    /** Returns the fields of a parsed object; none for any other value. */
    @SuppressWarnings("unchecked")
    public static Map<String, @Nullable Object> fields(@Nullable Object value) {
        return value instanceof Map ? (Map<String, @Nullable Object>) value : Collections.emptyMap();
    }

    /** Writes a value without white space. */
    public static String compact(@Nullable Object value) {
        return MAPPER.writeValueAsString(value);
    }

    /** Writes a value in readable form: what fits stays on one line. */
    public static String pretty(@Nullable Object value) {
        return pretty(value, "");
    }

    private static String pretty(@Nullable Object value, String indent) {
        String inner = indent + "  ";
        List<String> parts = new ArrayList<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, field) -> parts.add(compact(name) + ": " + pretty(field, inner)));
        } else if (value instanceof List<?> list) {
            list.forEach(element -> parts.add(pretty(element, inner)));
        } else {
            return compact(value);
        }
        String body = String.join(", ", parts);
        if (indent.length() + body.length() > WIDTH || body.contains("\n") || fields(value).containsKey("variants")) {
            body = "\n" + inner + String.join(",\n" + inner, parts) + "\n" + indent;
        }
        return value instanceof Map ? "{" + body + "}" : "[" + body + "]";
    }
}
