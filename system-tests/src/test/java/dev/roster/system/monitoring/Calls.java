package dev.roster.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.roster.system.monitoring.Prometheus.Cause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.function.Executable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Requests with one token, each sent once to the server that is named. Thread-safe. */
final class Calls implements AutoCloseable {
    static final String DEFAULT = "/api/v1/namespaces/default";

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String token;

    Calls(String token) {
        this.token = token;
    }

    /** Runs all at once, waits for all, and tells of each that has failed. */
    static void sideBySide(List<Cause> causes) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> running = new ArrayList<>();
            causes.forEach(cause -> running.add(threads.submit(() -> {
                cause.provoke();
                return true;
            })));
            assertAll(running.stream().<Executable>map(one -> one::get));
        }
    }

    String token() {
        return token;
    }

    /** Returns the answer, which must have this status; a missing node if it is no JSON object. */
    JsonNode expect(int status, URI server, String method, String path, String body, String... headers) {
        HttpResponse<String> answer = send(server, method, path, body, headers);
        assertThat(answer.statusCode()).as("%s %s: %s", method, path, answer.body()).isEqualTo(status);
        return JsonMapper.shared().readTree(answer.body().startsWith("{") ? answer.body() : "");
    }

    HttpResponse<String> send(URI server, String method, String path, String body, String... headers) {
        HttpRequest.Builder request = request(server, method, path, body);
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            return http.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + server + path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Publishes the first version of a text, and returns the status. */
    int publish(URI server, String item, String text) {
        return send(server, "PUT", DEFAULT + "/configs/" + item,
                "{\"format\": \"text\", \"content\": \"" + text + "\"}")
                .statusCode();
    }

    /** Opens a stream of changes, which is read until this is closed. */
    void watch(URI server, String what) {
        var _ = http.sendAsync(request(server, "POST", "/api/v1/watch", what).build(), BodyHandlers.discarding());
    }

    private HttpRequest.Builder request(URI server, String method, String path, String body) {
        return HttpRequest.newBuilder(server.resolve(path)).timeout(PATIENCE).header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json").method(method, BodyPublishers.ofString(body));
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
