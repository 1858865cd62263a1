package dev.roster.server.protocol.etcd.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.protocol.port.HttpExchange;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * A complete response. Some of etcd's bodies end with a line break and some do not; scripts see the difference.
 *
 * @param type of the content; empty for none
 */
record Reply(int status, String type, String body) {

    static final String JSON = "application/json";
    static final Reply DONE = new Reply(200, JSON, "");
    static final Reply NO_CONTENT = new Reply(204, "", "");

    static Reply json(int status, JsonNode body) {
        return new Reply(status, JSON, body.toString());
    }

    static Reply line(int status, JsonNode body) {
        return new Reply(status, JSON, body + "\n");
    }

    static Reply text(int status, String body) {
        return new Reply(status, "text/plain; charset=utf-8", body);
    }

    void send(HttpExchange exchange, Map<String, String> headers) {
        Map<String, String> all = new TreeMap<>(headers);
        if (!type.isEmpty()) {
            all.put("Content-Type", type);
        }
        exchange.respond(status, all, body.getBytes(UTF_8));
    }
}
