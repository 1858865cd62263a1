package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.platform.Nesting;
import dev.roster.server.protocol.port.HttpExchange;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The JSON of requests and responses. */
final class Json {

    /** Maximum body size for a member, a user or a role. As a tree in memory, a body takes many times its size. */
    private static final int MAX_BODY_BYTES = 64 * 1024;

    private static final JsonMapper MAPPER = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(Nesting.MAX_DEPTH).build()).build());

    private Json() {}

    static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Returns a line of streamed JSON, for potentially large bodies. */
    static String line(Consumer<JsonGenerator> content) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = MAPPER.createGenerator(text)) {
            content.accept(json);
        }
        return text.append('\n').toString();
    }

    /** Reads the object in a request. */
    static JsonNode body(HttpExchange exchange) {
        if (exchange.body().length > MAX_BODY_BYTES) {
            throw new HttpError(413,
                    "The body has " + exchange.body().length + " bytes, expected at most " + MAX_BODY_BYTES);
        }
        try {
            if (MAPPER.readTree(exchange.body()) instanceof ObjectNode object) {
                return object;
            }
            throw invalid();
        } catch (JacksonException e) {
            throw invalid();
        }
    }

    /** Reads a string, which is empty if it is absent. */
    static String text(JsonNode node) {
        if (isAbsent(node)) {
            return "";
        }
        if (!node.isString()) {
            throw invalid();
        }
        return node.stringValue();
    }

    /** Reads a list of strings, which is empty if it is absent. */
    static List<String> texts(JsonNode node) {
        if (!isAbsent(node) && !node.isArray()) {
            throw invalid();
        }
        return node.valueStream().map(Json::text).toList();
    }

    private static boolean isAbsent(JsonNode node) {
        return node.isMissingNode() || node.isNull();
    }

    private static HttpError invalid() {
        return new HttpError(400, "Invalid JSON in request body.");
    }
}
