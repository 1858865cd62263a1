package dev.roster.server.identity;

import dev.roster.server.boot.RosterServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** A server with settings of its own, and requests to it. */
final class ProviderServer implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final HttpClient client;
    private final String root;
    private final ConfigurableApplicationContext context;
    private final int port;
    private final String admin;

    /** Starts it with an empty directory. */
    ProviderServer(Path directory, int port, String... settings) {
        this(directory, port, null, settings);
    }

    /**
     * Starts it with an empty directory.
     *
     * @param tls what requests trust and show, null for a server without TLS
     */
    ProviderServer(Path directory, int port, @Nullable SSLContext tls, String... settings) {
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        this.client = (tls == null ? builder : builder.sslContext(tls)).build();
        List<String> arguments = new ArrayList<>(List.of(settings));
        arguments.addAll(List.of("--server.port=" + port, "--roster.data-dir=" + directory));
        this.context = RosterServer.builder().run(arguments.toArray(String[]::new));
        this.port = Objects.requireNonNull(((WebServerApplicationContext) context).getWebServer()).getPort();
        this.root = (tls == null ? "http" : "https") + "://127.0.0.1:" + this.port;
        Path password = directory.resolve("admin-password");
        Awaitility.await("the first admin").atMost(PATIENCE)
                .until(() -> Files.exists(password) && get("/actuator/health/readiness", "").statusCode() == 200);
        try {
            this.admin = basic("admin", Files.readString(password).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        context.close();
    }

    int port() {
        return port;
    }

    /** Returns the address. */
    String root() {
        return root;
    }

    /** Returns the header of the first admin. */
    String admin() {
        return admin;
    }

    static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    HttpResponse<String> get(String path, String authorization) {
        return send("GET", path, authorization, "", BodyHandlers.ofString());
    }

    HttpResponse<String> put(String path, String authorization, String body) {
        return send("PUT", path, authorization, body, BodyHandlers.ofString());
    }

    HttpResponse<String> post(String path, String authorization, String body) {
        return send("POST", path, authorization, body, BodyHandlers.ofString());
    }

    HttpResponse<String> delete(String path, String authorization) {
        return send("DELETE", path, authorization, "", BodyHandlers.ofString());
    }

    /** Begins a stream of changes. */
    HttpResponse<InputStream> watch(String authorization, String body) {
        return send("POST", "/api/v1/watch", authorization, body, BodyHandlers.ofInputStream());
    }

    private <T> HttpResponse<T> send(String method, String path, String authorization, String body,
            BodyHandler<T> handler) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(root + path))
                .timeout(PATIENCE);
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        if (!method.equals("GET")) {
            request.header("Content-Type", "application/json").method(method, BodyPublishers.ofString(body));
        }
        try {
            return client.send(request.build(), handler);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
