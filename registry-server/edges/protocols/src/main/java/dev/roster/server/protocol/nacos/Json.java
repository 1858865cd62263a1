package dev.roster.server.protocol.nacos;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.platform.Nesting;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes the JSON of Nacos. */
public final class Json {
    /** A tree takes many times the memory of its text. The 3,000 listeners of one connection have half as many tokens. */
    private static final int MAX_TOKENS = 65_536;

    private static final JsonMapper MAPPER = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS)
                    .maxNestingDepth(Nesting.MAX_DEPTH).build())
            .build());

    private Json() {}

    /** Returns a new, empty object. */
    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Writes a tree, or maps, lists and records. */
    public static byte[] bytes(Object value) {
        return MAPPER.writeValueAsBytes(value);
    }

    static JsonNode read(String field, byte[] text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException e) {
            throw new InvalidArgumentException(field, null, "JSON of at most " + MAX_TOKENS + " tokens");
        }
    }
}
