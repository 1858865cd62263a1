package dev.roster.server.protocol.nacos;

import dev.roster.server.protocol.port.HttpExchange;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** An HTTP response. Immutable. */
public final class Reply {
    private final int status;
    private final Map<String, String> headers;
    private final byte[] body;

    private Reply(int status, Map<String, String> headers, byte[] body) {
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    /** Returns plain text. */
    public static Reply text(String text) {
        return of("text/plain;charset=UTF-8", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a tree, or maps, lists and records, as JSON. */
    public static Reply json(Object value) {
        return of("application/json;charset=UTF-8", Json.bytes(value));
    }

    /** Returns data in the envelope of the open API v2 and v3. */
    public static Reply result(Object data) {
        return json(Json.object().put("code", 0).put("message", "success").putPOJO("data", data));
    }

    /** Returns the same with a status other than 200. */
    public Reply withStatus(int other) {
        return new Reply(other, headers, body);
    }

    /** Returns the same with a header added or replaced. */
    public Reply withHeader(String name, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(name, value);
        return new Reply(status, all, body);
    }

    void send(HttpExchange exchange) {
        exchange.respond(status, headers, body);
    }

    private static Reply of(String type, byte[] body) {
        return new Reply(200, Map.of("Content-Type", type, "X-Content-Type-Options", "nosniff"), body);
    }
}
