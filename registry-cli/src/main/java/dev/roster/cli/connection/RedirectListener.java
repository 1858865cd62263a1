package dev.roster.cli.connection;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Table;
import dev.roster.cli.command.Terminal;
import dev.roster.internal.LoopbackRedirect;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Receives the browser's redirect on loopback (RFC 8252). Requests without the expected state change nothing. */
final class RedirectListener implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(100);

    private final URI configured;
    private final String state;
    private final HttpServer server;
    private final CompletableFuture<Map<String, String>> response = new CompletableFuture<>();

    RedirectListener(String uri, String state) throws IOException, Refused {
        if (!LoopbackRedirect.isValid(uri)) {
            throw new Refused("The server's redirect URI " + Table.cell(uri)
                    + " is not on loopback. Correct roster.security.oidc.cli.redirect-uri.");
        }
        this.configured = URI.create(uri);
        this.state = state;
        // The URI names IPv4, even where Java prefers IPv6.
        InetAddress loopback = InetAddress.getByAddress(new byte[]{127, 0, 0, 1});
        try {
            server = HttpServer.create(new InetSocketAddress(loopback, Math.max(0, configured.getPort())), 0);
        } catch (BindException e) {
            throw new Refused("Cannot listen at " + uri + ": " + e.getMessage() + ". Free the port, or use --device.");
        }
        server.createContext("/", this::handle);
        server.start();
    }

    String uri() {
        return "http://" + configured.getHost() + ":" + server.getAddress().getPort() + configured.getPath();
    }

    private void handle(HttpExchange exchange) throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String field : Objects.toString(exchange.getRequestURI().getRawQuery(), "").split("&", -1)) {
            String[] parts = field.split("=", 2);
            fields.put(parts[0], parts.length < 2 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        boolean expected = MessageDigest.isEqual(state.getBytes(StandardCharsets.UTF_8),
                fields.getOrDefault("state", "").getBytes(StandardCharsets.UTF_8));
        byte[] page = (expected
                ? "You can close this tab. 'roster login' shows the result in your terminal."
                : "This is not the sign-in that 'roster login' is waiting for.").getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.sendResponseHeaders(expected ? 200 : 400, page.length);
            exchange.getResponseBody().write(page);
        } finally {
            if (expected) {
                response.complete(fields);
            }
        }
    }

    /** Returns the parameters of the redirect. */
    Map<String, String> await(Terminal.Time time) throws InterruptedException, Refused {
        Instant deadline = time.now().plus(TIMEOUT);
        while (!response.isDone()) {
            if (time.now().isAfter(deadline)) {
                throw new Refused("No browser returned to " + uri() + " within " + TIMEOUT.toMinutes()
                        + " minutes. If yours is on another machine, use --device.");
            }
            time.sleep(POLL);
        }
        return response.join();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
