package dev.roster.server;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Stands in for Vault's KV engine. Unlike it, this takes any token, and has the same password at every path. */
public final class StubVault implements AutoCloseable {
    public volatile String password = "first-value";
    public volatile boolean sealed;

    /** The seconds for which a token is valid, 0 for ever. */
    public volatile int tokenTtl;

    private final HttpServer server;

    public StubVault() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", exchange -> {
            try (exchange) {
                boolean fails = sealed;
                byte[] body = JsonMapper.shared().writeValueAsBytes(fails
                        ? Map.of("errors", List.of("Vault is sealed"))
                        : Map.of("data", Map.of("data", Map.of("password", password), "ttl", tokenTtl)));
                exchange.sendResponseHeaders(fails ? 503 : 200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the request that binds it. It is polled only on demand, so it does not fail during later tests. */
    public String binding() {
        return """
                {"connection": {"type": "vault_kv", "address": "%s", "auth": "token"}, "credential": "store-token",
                 "access": [{"items": ["*"], "paths": ["shop/*"]}], "pollInterval": "P1D"}""".formatted(address());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
