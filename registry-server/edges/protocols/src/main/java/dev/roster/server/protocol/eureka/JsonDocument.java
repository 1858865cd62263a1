package dev.roster.server.protocol.eureka;

import dev.roster.server.platform.Nesting;
import dev.roster.server.problem.ProblemKind;
import java.io.OutputStream;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Eureka's JSON. Lists are arrays even if they have one item or none: Spring's client reads nothing else. */
final class JsonDocument implements Document {

    /** A tree takes many times the memory of its text. The largest instance has a third as many tokens. */
    private static final int MAX_TOKENS = 4096;

    private static final JsonMapper MAPPER = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS)
                    .maxNestingDepth(Nesting.MAX_DEPTH).build())
            .build());

    private final JsonGenerator json;

    JsonDocument(OutputStream out) {
        json = MAPPER.createGenerator(out).writeStartObject();
    }

    static JsonNode read(byte[] body) {
        try {
            return MAPPER.readTree(body);
        } catch (JacksonException e) {
            String place = e.getLocation() == null ? "" : " at " + e.getLocation().offsetDescription();
            throw Reply.refusal(ProblemKind.MALFORMED_JSON,
                    "The body cannot be read" + place + ", expected JSON of at most " + MAX_TOKENS + " tokens");
        }
    }

    @Override
    public void element(String name, Runnable content) {
        json.writeObjectPropertyStart(name);
        content.run();
        json.writeEndObject();
    }

    @Override
    public <T> void elements(String name, Iterable<T> items, Consumer<T> content) {
        json.writeArrayPropertyStart(name);
        for (T item : items) {
            json.writeStartObject();
            content.accept(item);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    @Override
    public void type(String className) {
        text(InstanceReader.CLASS_ENTRY, className);
    }

    @Override
    public void text(String name, String value) {
        json.writeStringProperty(name, value);
    }

    @Override
    public void number(String name, long value) {
        json.writeNumberProperty(name, value);
    }

    @Override
    public void port(String name, long port, String enabled) {
        element(name, () -> {
            number("$", port);
            text("@enabled", enabled);
        });
    }

    @Override
    public void override(String status) {
        text("overriddenStatus", status);
    }

    @Override
    public void close() {
        json.writeEndObject().close();
    }
}
