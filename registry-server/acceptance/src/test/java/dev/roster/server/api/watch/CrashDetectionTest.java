package dev.roster.server.api.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.FailingIndicator;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.watch.WatchRequest;
import dev.roster.server.ServerTest;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which closed streams take their instance out of lookups. A closed HTTP client stands in for a killed process. */
class CrashDetectionTest extends ServerTest {
    private static final String HERE = "/api/v1/namespaces/crashes";
    private static final String ORDERS = HERE + "/services/orders";

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void close() {
        http.shutdownNow();
    }

    @Test
    void onlyTheOwnDirectStreamOfAnInstanceCountsAndAHeartbeatBringsItBack() throws Exception {
        String own = tokenOf("orders");
        String foreign = tokenOf("checkout");
        // Enough that the bound on the share hides no wrong suspicion.
        for (String id : List.of("crashed", "foreign", "merged", "a", "b", "c", "d")) {
            call("PUT", ORDERS + "/instances/" + id, "{\"host\":\"127.0.0.1\",\"port\":1,\"ttl\":\"PT1H\"}");
        }
        watch(foreign, "foreign").close();
        watch(own, "merged", "Via", "1.1 roster-agent").close();
        try (EventReader crashed = new EventReader(watch(own, "crashed"))) {
            crashed.next(PATIENCE);
        }

        await().atMost(PATIENCE).until(() -> !offered().contains("crashed"));

        assertThat(offered()).hasSize(6);
        Instance shown = read(call("GET", ORDERS + "/instances/crashed", ""), Instance.class);
        assertThat(shown.status()).isEqualTo(InstanceStatus.DOWN);
        assertThat(shown.failing()).extracting(FailingIndicator::name).containsExactly("roster-connection");

        call("PUT", ORDERS + "/instances/crashed/heartbeat", "");

        assertThat(offered()).hasSize(7);

        try (EventReader behindSidecar = new EventReader(watch(own, "a", "X-Forwarded-For", "127.0.0.9"))) {
            behindSidecar.next(PATIENCE);
        }
        // Two verdicts in turn, so that the one on the sidecar's stream is over.
        for (String id : List.of("b", "c")) {
            call("DELETE", ORDERS + "/instances/" + id + "/connection", "");
            await().atMost(PATIENCE).until(() -> !offered().contains(id));
        }
        assertThat(offered()).contains("a");
    }

    private List<String> offered() {
        return read(call("GET", ORDERS + "?healthy=true", ""), ServiceInstances.class).instances().stream()
                .map(Instance::id).toList();
    }

    private String tokenOf(String application) {
        call("PUT", HERE + "/applications/" + application, "{}");
        return read(call("POST", HERE + "/applications/" + application + "/tokens", "{\"description\":\"test\"}"),
                IssuedToken.class).secret();
    }

    private HttpResponse<String> call(String method, String path, String body) {
        HttpRequest.Builder request = withToken(get(path), adminToken());
        HttpResponse<String> response = send(method.equals("GET") ? request : json(request, method, body));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response;
    }

    private InputStream watch(String token, String id, String... headers) throws Exception {
        HttpRequest.Builder request = json(withToken(get("/api/v1/watch"), token), "POST", """
                {"services":[{"namespace":"crashes","name":"orders"}]}""")
                .header(WatchRequest.INSTANCE_HEADER, "crashes/orders/" + id);
        HttpResponse<InputStream> response = http.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }
}
