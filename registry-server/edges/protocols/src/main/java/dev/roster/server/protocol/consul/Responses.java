package dev.roster.server.protocol.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.protocol.port.Response;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/** Responses in Consul's forms. */
public final class Responses {

    /** Success without a body. */
    public static final Response EMPTY = Response.empty(200);

    private static final String JSON = "application/json";

    private static final DefaultIndenter INDENT = new DefaultIndenter("    ", "\n");
    private static final Separators SEPARATORS = Separators.createDefaultInstance()
            .withObjectNameValueSpacing(Separators.Spacing.AFTER).withObjectEmptySeparator("")
            .withArrayEmptySeparator("");
    private static final ObjectWriter COMPACT = JsonMapper.shared().writer();
    private static final ObjectWriter PRETTY = COMPACT
            .with(new DefaultPrettyPrinter(SEPARATORS).withObjectIndenter(INDENT).withArrayIndenter(INDENT));

    private Responses() {}

    /** Returns success with JSON. */
    public static Response json(JsonNode body) {
        return Response.of(200, JSON, COMPACT.writeValueAsBytes(body));
    }

    /** Returns success with streamed JSON, for potentially large bodies. */
    public static Response written(Consumer<JsonGenerator> content) {
        return Response.of(200, JSON, write(COMPACT, content));
    }

    /** Returns {@code true} or {@code false}. */
    public static Response of(boolean outcome) {
        return written(json -> json.writeBoolean(outcome));
    }

    /** Returns plain text. */
    public static Response text(int status, String text) {
        return raw(text.getBytes(UTF_8)).withStatus(status);
    }

    /** Returns success with raw bytes, which no browser renders as a page. */
    public static Response raw(byte[] body) {
        return Response.of(200, "text/plain; charset=utf-8", body).noSniff();
    }

    /** Returns a response with its JSON indented. */
    static Response pretty(Response response) {
        return !JSON.equals(response.type()) ? response : response.withBody(write(PRETTY, json -> {
            try (JsonParser compact = JsonMapper.shared().createParser(response.body())) {
                compact.nextToken();
                json.copyCurrentStructure(compact);
                json.writeRaw('\n');
            }
        }));
    }

    private static byte[] write(ObjectWriter writer, Consumer<JsonGenerator> content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = writer.createGenerator(bytes)) {
            content.accept(json);
        }
        return bytes.toByteArray();
    }
}
