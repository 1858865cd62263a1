package dev.roster.system.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.incident.Recording.Entry;
import dev.roster.test.RosterCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Three members, and what their overview has found. Any release will do, since it reads plain JSON. */
final class Members implements AutoCloseable {
    final RosterCluster cluster = RosterCluster.start(3, _ -> {});
    final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2)).build();

    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, Consumer<List<JsonNode>>> watchers = new ConcurrentHashMap<>();
    private final String token = cluster.token();

    Members() {
        var _ = poller.scheduleWithFixedDelay(this::poll, 0, 500, TimeUnit.MILLISECONDS);
    }

    /** Shows the findings of a namespace to a watcher, twice a second. */
    void watch(String namespace, Consumer<List<JsonNode>> watcher) {
        watchers.put(namespace, watcher);
    }

    void unwatch(String namespace) {
        watchers.remove(namespace);
    }

    private void poll() {
        send(new Entry(0, "", "GET", "/api/v1/overview?findings=200&limit=0", Map.of(), ""),
                HttpResponse.BodyHandlers.ofString()).filter(response -> response.statusCode() == 200)
                .map(response -> JsonMapper.shared().readTree(response.body()).path("findings"))
                .ifPresent(all -> watchers.forEach((namespace, watcher) -> watcher.accept(
                        all.valueStream().filter(one -> one.path("namespace").asString().equals(namespace)).toList())));
    }

    /** Returns the members in the order in which a source tries them. */
    List<URI> addressesFor(String source) {
        List<URI> addresses = new ArrayList<>(cluster.addresses());
        Collections.rotate(addresses, source.replaceAll("#.*", "").hashCode());
        return addresses;
    }

    /** Sends a request as the admin, to the first member that runs. */
    <T> Optional<HttpResponse<T>> send(Entry entry, HttpResponse.BodyHandler<T> handler) {
        for (URI address : addressesFor(entry.source())) {
            HttpRequest.Builder request = HttpRequest.newBuilder(address.resolve(entry.path()))
                    .header("Authorization", "Bearer " + token).timeout(Duration.ofSeconds(20))
                    .method(entry.method(), HttpRequest.BodyPublishers.ofString(entry.body()));
            entry.headers().forEach(request::header);
            try {
                return Optional.of(http.send(request.build(), handler));
            } catch (IOException _) {
                // The next one may run.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return Optional.empty();
    }

    /** Sends a request of an operator until a leader has taken it. */
    JsonNode operate(Entry entry) {
        HttpResponse<String> response = await().atMost(Duration.ofSeconds(60)).pollDelay(Duration.ZERO)
                .until(() -> send(entry, HttpResponse.BodyHandlers.ofString()).filter(one -> one.statusCode() < 500),
                        Optional::isPresent)
                .orElseThrow();
        assertThat(response.statusCode()).as("%s: %s", entry, response.body())
                .matches(
                        status -> status < 300 || entry.method().equals("DELETE") || entry.path().endsWith("/actions"));
        return JsonMapper.shared().readTree(response.body());
    }

    String token() {
        return token;
    }

    /** Kills the leader, once all members run. */
    synchronized void killLeader() {
        restore();
        cluster.awaitLeader().kill();
    }

    synchronized void restore() {
        cluster.members().stream().filter(member -> !member.isRunning()).forEach(member -> member.start().awaitReady());
    }

    @Override
    public void close() {
        poller.shutdownNow();
        http.shutdownNow();
        cluster.close();
    }
}
