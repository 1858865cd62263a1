package dev.roster.server.protocol.nacos;

import dev.roster.server.protocol.port.Response;

/** Successful HTTP responses in Nacos' forms. */
public final class Responses {

    private Responses() {}

    public static Response text(String text) {
        return Response.of(200, "text/plain;charset=UTF-8", text).noSniff();
    }

    /** Returns a tree, or maps, lists and records, as JSON. */
    public static Response json(Object value) {
        return Response.of(200, "application/json;charset=UTF-8", Json.bytes(value)).noSniff();
    }

    /** Returns data in the envelope of the open API v2 and v3. */
    public static Response result(Object data) {
        return json(Json.object().put("code", 0).put("message", "success").putPOJO("data", data));
    }
}
