package dev.roster.server.protocol.port;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;

/** Requests without a connection, which can be read but not answered. */
public final class Exchanges {
    private Exchanges() {}

    public static HttpExchange get(String uri) {
        return new HttpExchange(null, null, null, new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, uri),
                new byte[0], _ -> {});
    }
}
