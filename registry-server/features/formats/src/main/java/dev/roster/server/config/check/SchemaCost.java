package dev.roster.server.config.check;

import dev.roster.server.argument.InvalidArgumentException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Counts the subschemas that apply to a single value. A few lines, each referring three times to the next, would expand
 * to billions. The cost of descending into the document is bounded during validation instead.
 */
final class SchemaCost {

    /** Maximum subschemas applied to one value: far more than a handwritten schema has in total. */
    private static final long MAX_PARTS = 10_000;

    /** Maximum length of a chain of references. */
    private static final int MAX_CHAIN = 200;

    private static final long UNDER_WAY = -1;
    private static final Set<String> ONE = Set.of("not", "if", "then", "else");
    private static final Set<String> SEVERAL = Set.of("allOf", "anyOf", "oneOf", "dependentSchemas", "dependencies");

    private final JsonNode root;
    private final IdentityHashMap<JsonNode, Long> known = new IdentityHashMap<>();

    private SchemaCost(JsonNode root) {
        this.root = root;
    }

    /** Rejects a schema that is too expensive, with the field {@code schema}. */
    static void requireBearable(JsonNode schema) {
        SchemaCost cost = new SchemaCost(schema);
        for (JsonNode part : schema.findParents("$ref")) {
            cost.of(part, 0);
        }
        cost.of(schema, 0);
    }

    private long of(JsonNode part, int chain) {
        if (chain > MAX_CHAIN) {
            throw refused("references that lead through more than " + MAX_CHAIN + " others",
                    "at most " + MAX_CHAIN + " references, one leading to the next");
        }
        Long before = known.putIfAbsent(part, UNDER_WAY);
        if (before != null) {
            if (before == UNDER_WAY) {
                throw refused("a part that refers to itself",
                        "references to itself only from what is within, such as properties or items");
            }
            return before;
        }
        long cost = 1;
        for (JsonNode next : applied(part)) {
            cost += of(next, chain + 1);
            if (cost > MAX_PARTS) {
                throw refused("references that multiply: more than " + MAX_PARTS + " parts for one value",
                        "at most " + MAX_PARTS + " parts of the schema for one value");
            }
        }
        known.put(part, cost);
        return cost;
    }

    /** Returns the subschemas that apply to the same value as this one. */
    private List<JsonNode> applied(JsonNode part) {
        List<JsonNode> all = new ArrayList<>();
        for (var entry : part.properties()) {
            JsonNode value = entry.getValue();
            if (entry.getKey().equals("$ref") && value.isString()) {
                JsonNode target = target(value.stringValue());
                all.add(target);
            } else if (ONE.contains(entry.getKey())) {
                all.add(value);
            } else if (SEVERAL.contains(entry.getKey())) {
                value.forEach(all::add);
            }
        }
        all.removeIf(one -> !one.isObject());
        return all;
    }

    /** Resolves a reference. Anchors yield a missing node: they are resolved only during validation. */
    private JsonNode target(String reference) {
        String pointer = URLDecoder.decode(reference.substring(1).replace("+", "%2B"), StandardCharsets.UTF_8);
        return pointer.isEmpty() || pointer.startsWith("/") ? root.at(pointer) : MissingNode.getInstance();
    }

    private static InvalidArgumentException refused(String given, String expected) {
        return new InvalidArgumentException("schema", given, expected);
    }
}
