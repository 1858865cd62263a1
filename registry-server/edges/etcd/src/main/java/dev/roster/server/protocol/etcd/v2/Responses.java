package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.protocol.port.Response;
import tools.jackson.databind.JsonNode;

/** Responses in etcd's forms. Some of its bodies end with a line break and some do not; scripts see the difference. */
final class Responses {

    static final String JSON = "application/json";
    static final Response DONE = Response.of(200, JSON, "");
    static final Response NO_CONTENT = Response.empty(204);

    private Responses() {}

    static Response json(int status, JsonNode body) {
        return Response.of(status, JSON, body.toString());
    }

    static Response line(int status, JsonNode body) {
        return Response.of(status, JSON, body + "\n");
    }

    static Response text(int status, String body) {
        return Response.of(status, "text/plain; charset=utf-8", body);
    }
}
