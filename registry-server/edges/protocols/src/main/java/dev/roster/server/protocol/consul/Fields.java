package dev.roster.server.protocol.consul;

import dev.roster.server.platform.Nesting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * A JSON object as Consul reads it: names match ignoring case and underscores, and null equals absent. Absent members
 * read as empty. A wrong type is rejected with a {@link ConsulError}.
 */
public final class Fields {

    /** As a tree in memory, a body of many small values takes many times its size. */
    private static final int MAX_TOKENS = 50_000;

    private static final JsonMapper MAPPER = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS)
                    .maxNestingDepth(Nesting.MAX_DEPTH).build())
            .build());

    private final List<String> names = new ArrayList<>();
    private final Map<String, JsonNode> members = new HashMap<>();

    private Fields(String name, JsonNode object) {
        checked(name, object, JsonNode::isObject, "an object").forEachEntry((member, value) -> {
            if (!value.isNull()) {
                names.add(member);
                members.put(folded(member), value);
            }
        });
    }

    /** Reads an object. An empty body is an empty object. */
    public static Fields parse(byte[] json) {
        return new Fields("body", read(json));
    }

    /** Reads a list of objects. */
    public static List<Fields> parseList(byte[] json) {
        return objects("body", read(json));
    }

    /** Reads the object of a file, in which a repeated key is a mistake. */
    public static Fields parseFile(String json) {
        try {
            return new Fields("file",
                    MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION).readTree(json));
        } catch (JacksonException e) {
            throw new ConsulError(400, "Invalid JSON: " + JsonErrors.describe(e, MAX_TOKENS));
        }
    }

    private static JsonNode read(byte[] json) {
        try {
            return MAPPER.readTree(json);
        } catch (JacksonException e) {
            throw new ConsulError(400, "Request decode failed: " + JsonErrors.describe(e, MAX_TOKENS));
        }
    }

    /** Returns the names of the members, as they were written. */
    public List<String> names() {
        return List.copyOf(names);
    }

    /** Tells whether there is such a member. */
    public boolean has(String name) {
        return members.containsKey(folded(name));
    }

    /** Returns a member of any type, or the missing node. */
    public JsonNode node(String name) {
        return members.getOrDefault(folded(name), MissingNode.getInstance());
    }

    /** Reads a string. */
    public String text(String name) {
        return text(name, node(name));
    }

    private static String text(String name, JsonNode node) {
        return checked(name, node, JsonNode::isString, "a string").isString() ? node.stringValue() : "";
    }

    /** Reads a whole number. */
    public long number(String name, long absent) {
        Predicate<JsonNode> fits = node -> node.canConvertToExactIntegral() && node.canConvertToLong();
        return has(name) ? checked(name, node(name), fits, "a whole number").longValue() : absent;
    }

    /** Reads an unsigned 64-bit number. */
    public long unsigned(String name) {
        return has(name) ? Request.parseUnsigned(name, node(name).toString()) : 0;
    }

    /** Reads a boolean. */
    public boolean flag(String name) {
        return has(name) && checked(name, node(name), JsonNode::isBoolean, "true or false").booleanValue();
    }

    /** Reads a {@link GoDuration} or a number of nanoseconds. An empty string is none. */
    public Optional<Duration> duration(String name) {
        if (node(name).isNumber()) {
            return Optional.of(Duration.ofNanos(number(name, 0)));
        }
        return Optional.of(text(name)).filter(text -> !text.isEmpty())
                .map(text -> GoDuration.parse(text)
                        .orElseThrow(() -> ConsulError.invalid(name, text, GoDuration.EXPECTED)));
    }

    /** Reads a list of strings. */
    public List<String> texts(String name) {
        return texts(name, node(name));
    }

    private static List<String> texts(String name, JsonNode node) {
        return checked(name, node, JsonNode::isArray, "a list").valueStream().map(one -> text(name, one)).toList();
    }

    /** Reads an object of strings, whose names and order are kept. */
    public Map<String, String> textMap(String name) {
        return map(name, value -> text(name, value));
    }

    /** Reads an object of lists of strings, whose names and order are kept. */
    public Map<String, List<String>> textsMap(String name) {
        return map(name, value -> texts(name, value));
    }

    private <T> Map<String, T> map(String name, Function<JsonNode, T> reader) {
        Map<String, T> map = new LinkedHashMap<>();
        checked(name, node(name), JsonNode::isObject, "an object")
                .forEachEntry((key, value) -> map.put(key, reader.apply(value)));
        return map;
    }

    /** Reads an object. */
    public Optional<Fields> object(String name) {
        return has(name) ? Optional.of(new Fields(name, node(name))) : Optional.empty();
    }

    /** Reads a list of objects, or a single one. */
    public List<Fields> objects(String name) {
        return node(name).isObject() ? List.of(new Fields(name, node(name))) : objects(name, node(name));
    }

    private static List<Fields> objects(String name, JsonNode node) {
        return checked(name, node, JsonNode::isArray, "a list").valueStream().map(one -> new Fields(name, one))
                .toList();
    }

    private static JsonNode checked(String name, JsonNode node, Predicate<JsonNode> fits, String expected) {
        if (!node.isMissingNode() && !node.isNull() && !fits.test(node)) {
            String shown = switch (node.getNodeType()) {
                case OBJECT -> "{…}";
                case ARRAY -> "[…]";
                default -> node.toString();
            };
            throw ConsulError.invalid(name, shown, expected);
        }
        return node;
    }

    /** Returns a name in the form in which names are compared. */
    public static String folded(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }
}
