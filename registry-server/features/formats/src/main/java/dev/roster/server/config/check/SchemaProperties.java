package dev.roster.server.config.check;

import dev.roster.server.config.check.DescribedProperty.Deprecation;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Lists the properties that a JSON Schema describes. Follows references that are JSON pointers, without recursion. */
final class SchemaProperties {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final List<String> COMBINATIONS = List.of("allOf", "anyOf", "oneOf");

    /** References can expand a small schema exponentially. */
    private static final int MAX_VISITS = 50_000;
    private static final int MAX_DEPTH = 100;

    private final JsonNode root;
    private final Predicate<DescribedProperty> sink;
    private final Set<JsonNode> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());
    private int visits;

    private SchemaProperties(JsonNode root, Predicate<DescribedProperty> sink) {
        this.root = root;
        this.sink = sink;
    }

    /**
     * Reads a valid schema. A property comes once for each subschema that describes it.
     *
     * @param sink returns false to stop
     * @return whether all of the schema was read
     */
    static boolean read(String schema, Predicate<DescribedProperty> sink) {
        JsonNode root = JSON.readTree(schema);
        return new SchemaProperties(root, sink).visit("", root);
    }

    private boolean visit(String name, JsonNode schema) {
        if (++visits > MAX_VISITS || enclosing.size() > MAX_DEPTH
                || name.length() > MetadataFile.MAX_NAME_CHARACTERS) {
            return false;
        }
        if (schema.isMissingNode() || (schema.isBoolean() && !schema.asBoolean()) || !enclosing.add(schema)) {
            return true;
        }
        boolean complete = visitParts(name, schema);
        enclosing.remove(schema);
        return complete;
    }

    private boolean visitParts(String name, JsonNode schema) {
        JsonNode referenced = referenced(schema);
        boolean group = schema.has("properties") || referenced.has("properties");
        if (!name.isEmpty() && !group && !sink.test(describe(name, schema))) {
            return false;
        }
        for (Map.Entry<String, JsonNode> member : schema.path("properties").properties()) {
            if (!visit(RevealedDocument.join(name, member.getKey()), member.getValue())) {
                return false;
            }
        }
        return visit(name, referenced) && visit(name, schema.path("items")) && COMBINATIONS.stream()
                .flatMap(keyword -> schema.path(keyword).valueStream()).allMatch(part -> visit(name, part));
    }

    private JsonNode referenced(JsonNode schema) {
        JsonNode reference = schema.path("$ref");
        String target = reference.isString() ? reference.asString() : "";
        return target.equals("#") || target.startsWith("#/") ? root.at(target.substring(1)) : JSON.missingNode();
    }

    private static DescribedProperty describe(String name, JsonNode schema) {
        JsonNode entries = schema.path("additionalProperties");
        String type = Descriptions.text(schema.path("type"));
        String description = Descriptions.text(schema.path(schema.has("description") ? "description" : "title"));
        return new DescribedProperty(name, type, Descriptions.text(schema.path("default")), description,
                schema.path("deprecated").booleanValue(false) ? new Deprecation(false, null, null) : null,
                values(entries.isObject() ? entries : schema), entries.isObject() || schema.has("patternProperties"),
                values(schema.path("propertyNames")));
    }

    private static List<String> values(JsonNode schema) {
        if ("boolean".equals(Descriptions.text(schema.path("type")))) {
            return DescribedProperty.BOOLEANS;
        }
        return schema.path("enum").valueStream().limit(Descriptions.MAX_VALUES).map(Descriptions::text)
                .filter(Objects::nonNull).toList();
    }
}
