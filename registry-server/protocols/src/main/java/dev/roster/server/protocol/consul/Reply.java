package dev.roster.server.protocol.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.protocol.port.HttpExchange;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/** A complete response. Immutable, as long as its body array is not modified. */
public final class Reply {

    /** Success without a body. */
    public static final Reply EMPTY = new Reply(200, Map.of(), new byte[0]);

    private static final String TYPE = "Content-Type";
    private static final String JSON = "application/json";

    private static final DefaultIndenter INDENT = new DefaultIndenter("    ", "\n");
    private static final Separators SEPARATORS = Separators.createDefaultInstance()
            .withObjectNameValueSpacing(Separators.Spacing.AFTER).withObjectEmptySeparator("")
            .withArrayEmptySeparator("");
    private static final ObjectWriter COMPACT = JsonMapper.shared().writer();
    private static final ObjectWriter PRETTY = COMPACT
            .with(new DefaultPrettyPrinter(SEPARATORS).withObjectIndenter(INDENT).withArrayIndenter(INDENT));

    private final int status;
    private final Map<String, String> headers;
    private final byte[] body;

    private Reply(int status, Map<String, String> headers, byte[] body) {
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    /** Returns success with JSON. */
    public static Reply json(JsonNode body) {
        return new Reply(200, Map.of(TYPE, JSON), COMPACT.writeValueAsBytes(body));
    }

    /** Returns success with streamed JSON, for potentially large bodies. */
    public static Reply written(Consumer<JsonGenerator> content) {
        return new Reply(200, Map.of(TYPE, JSON), write(COMPACT, content));
    }

    /** Returns {@code true} or {@code false}. */
    public static Reply of(boolean outcome) {
        return written(json -> json.writeBoolean(outcome));
    }

    /** Returns plain text. */
    public static Reply text(int status, String text) {
        return raw(text.getBytes(UTF_8)).withStatus(status);
    }

    /** Returns success with raw bytes, which no browser renders as a page. */
    public static Reply raw(byte[] body) {
        return new Reply(200, Map.of(TYPE, "text/plain; charset=utf-8", "X-Content-Type-Options", "nosniff"), body);
    }

    /** Returns the same with another status. */
    public Reply withStatus(int other) {
        return new Reply(other, headers, body);
    }

    /** Returns the same with one more header. */
    public Reply withHeader(String name, String value) {
        Map<String, String> all = new TreeMap<>(headers);
        all.put(name, value);
        return new Reply(status, all, body);
    }

    public int status() {
        return status;
    }

    public byte[] body() {
        return body;
    }

    /** Returns the same with its JSON indented. */
    Reply pretty() {
        return !JSON.equals(headers.get(TYPE)) ? this : new Reply(status, headers, write(PRETTY, json -> {
            try (JsonParser compact = JsonMapper.shared().createParser(body)) {
                compact.nextToken();
                json.copyCurrentStructure(compact);
                json.writeRaw('\n');
            }
        }));
    }

    void send(HttpExchange exchange) {
        exchange.respond(status, headers, body);
    }

    private static byte[] write(ObjectWriter writer, Consumer<JsonGenerator> content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = writer.createGenerator(bytes)) {
            content.accept(json);
        }
        return bytes.toByteArray();
    }
}
