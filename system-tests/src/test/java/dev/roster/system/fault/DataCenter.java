package dev.roster.system.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One server that is a data center, and its admin's requests. Safe for use by several threads once it is ready. */
final class DataCenter implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    final RosterProcess server = RosterProcess.builder().build();
    private final HttpClient http;
    private final URI address;
    private String authorization = "";

    /** @param authority has signed its certificate for localhost; null if it has no TLS */
    DataCenter(@Nullable Path authority) {
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (authority != null) {
            client.sslContext(
                    SslBundle.of(new PemSslStoreBundle(null, PemSslStoreDetails.forCertificate("file:" + authority)))
                            .createSslContext());
        }
        http = client.build();
        address = authority == null ? server.address() : URI.create("https://localhost:" + server.address().getPort());
    }

    /** Waits until it serves, and writes a token for a follower into a file. */
    void awaitReady(Path tokenFile) throws IOException {
        await().atMost(PATIENCE).until(() -> server.log().contains("Roster is ready") || !server.isRunning());
        assertThat(server.isRunning()).as(server.logTail()).isTrue();
        await().atMost(PATIENCE).ignoreExceptions().until(() -> !server.adminPassword().isEmpty());
        authorization = "Basic " + Base64.getEncoder()
                .encodeToString(("admin:" + server.adminPassword()).getBytes(StandardCharsets.UTF_8));
        Files.writeString(tokenFile, token("reader"));
        authorization = "Bearer " + token("admin");
    }

    private String token(String role) {
        return call("POST", "/tokens", "{\"description\": \"test\", \"role\": \"" + role + "\"}").path("secret")
                .asString();
    }

    /** Makes a request below {@code /api/v1} that must succeed. */
    JsonNode call(String method, String path, String body, String... headers) {
        HttpResponse<String> answer = send(method, "/api/v1" + path, body, headers);
        assertThat(answer.statusCode()).as("%s %s: %s", method, path, answer.body()).isBetween(200, 299);
        return JsonMapper.shared().readTree(answer.body());
    }

    /** Returns what is below {@code /api/v1}, or the problem. */
    JsonNode get(String path) {
        return JsonMapper.shared().readTree(send("GET", "/api/v1" + path, "").body());
    }

    /** Returns a metric of the link to the data center that it follows. */
    double metric(String name) {
        return send("GET", "/actuator/prometheus", "").body().lines()
                .filter(line -> line.startsWith(name + "{") && line.contains("role=\"followed\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).findFirst()
                .orElseThrow();
    }

    private HttpResponse<String> send(String method, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(address.resolve(path)).timeout(PATIENCE)
                .header("Authorization", authorization).header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body));
        try {
            return http.send((headers.length == 0 ? request : request.headers(headers)).build(),
                    BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
        server.close();
    }
}
