package dev.roster.system.operations;

import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.FileNotFoundException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** An admin's requests to one member each, without the failover of a client. */
final class MemberCalls implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(2);
    static final String NAMESPACE = "/api/v1/namespaces/default";

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String token;

    MemberCalls(RosterCluster cluster) {
        this.token = cluster.token();
    }

    HttpResponse<String> send(RosterProcess member, String method, String path, String body) {
        return http.sendAsync(request(member, method, path, body), BodyHandlers.ofString()).join();
    }

    /** Returns the lines of a watch stream, once it is open. */
    Stream<String> watch(RosterProcess member, String request) {
        return http.sendAsync(request(member, "POST", "/api/v1/watch", request), BodyHandlers.ofLines()).join().body();
    }

    private HttpRequest request(RosterProcess member, String method, String path, String body) {
        return HttpRequest.newBuilder(member.address().resolve(path)).timeout(Duration.ofSeconds(30))
                .headers("Authorization", "Bearer " + token, "Content-Type",
                        body.startsWith("{") ? "application/json" : "application/octet-stream")
                .method(method, BodyPublishers.ofString(body)).build();
    }

    HttpResponse<String> restore(RosterProcess member, Path backup) throws FileNotFoundException {
        HttpRequest request = request(member, "POST", "/api/v1/cluster/restore?confirm=replace-everything", "");
        return http
                .sendAsync(HttpRequest.newBuilder(request, (_, _) -> true).POST(BodyPublishers.ofFile(backup)).build(),
                        BodyHandlers.ofString())
                .join();
    }

    /** Sends no token, like the chart's probes. A member that diverged before it had read its users cannot check one. */
    int probe(RosterProcess member, String name) {
        return http.sendAsync(HttpRequest.newBuilder(member.address().resolve("/actuator/health/" + name))
                .timeout(Duration.ofSeconds(30)).build(), BodyHandlers.discarding()).join().statusCode();
    }

    /** Writes a key until that is acknowledged. */
    void put(RosterProcess member, String key, String value) {
        await("a write of " + key).atMost(PATIENCE)
                .until(() -> send(member, "PUT", NAMESPACE + "/keys/" + key, value).statusCode() < 300);
    }

    HttpResponse<String> get(RosterProcess member, String key) {
        return send(member, "GET", NAMESPACE + "/keys/" + key + "?raw", "");
    }

    /** Returns the body of an anonymous request, such as {@code 8888/orders/default}. */
    String getFromPort(String portAndPath) {
        return http.sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + portAndPath))
                .timeout(Duration.ofSeconds(30)).build(), BodyHandlers.ofString()).join().body();
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
