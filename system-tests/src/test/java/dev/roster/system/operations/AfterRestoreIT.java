package dev.roster.system.operations;

import static dev.roster.system.operations.MemberCalls.NAMESPACE;
import static dev.roster.system.operations.MemberCalls.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.Role;
import dev.roster.client.LeasedInstance;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The restore of a running server repeats nothing that it was meant to undo, and clients notice it. */
@Tag("long")
@Execution(ExecutionMode.SAME_THREAD)
class AfterRestoreIT {

    private static final int CONSUL_PORT = FreePorts.next();
    private static final InstanceRegistration INSTANCE = new InstanceRegistration("127.0.0.1", 1, null,
            Duration.ofMinutes(5), null, null);

    private static HttpClient http;
    private static RosterProcess server;
    private static String token;

    @BeforeAll
    static void startServer() {
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        server = RosterProcess.builder().property("roster.protocol.enabled", "consul")
                .property("roster.protocol.consul.port", Integer.toString(CONSUL_PORT)).build().start().awaitReady();
        token = server.issueToken(Role.ADMIN);
    }

    @AfterAll
    static void stopServer() {
        http.shutdownNow();
        server.close();
    }

    @Test
    void aScheduledChangeIsNotPublishedAgain() {
        String set = "/change-sets/" + call("POST", "/change-sets", "{'title': 'At night'}").get("id");
        call("PUT", set + "/drafts/night",
                "{'action': 'publish', 'baseVersion': 0, 'format': 'yaml', 'content': 'a: 1'}");
        call("POST", set + "/actions", "{'action': 'schedule', 'publishAt': '" + Instant.now().plusSeconds(15) + "'}");
        byte[] backup = backup();
        await().atMost(PATIENCE).until(() -> send(request(NAMESPACE + "/configs/night")).statusCode() == 200);

        restore(backup);

        await().atMost(PATIENCE).until(() -> !call("GET", set, "").get("status").asString().equals("scheduled"));
        assertThat(send(request(NAMESPACE + "/configs/night")).statusCode()).isEqualTo(404);
    }

    @Test
    void whatWasAbandonedOrAbortedStaysStopped() {
        String set = "/change-sets/" + call("POST", "/change-sets", "{'title': 'Tomorrow'}").get("id");
        call("PUT", set + "/drafts/tomorrow",
                "{'action': 'publish', 'baseVersion': 0, 'format': 'yaml', 'content': 'a: 1'}");
        call("POST", set + "/actions",
                "{'action': 'schedule', 'publishAt': '" + Instant.now().plusSeconds(86_400) + "'}");
        call("PUT", "/configs/shop", "{'format': 'yaml', 'content': 'a: 1'}");
        String gray = "/configs/shop/gray-releases/" + call("POST", "/configs/shop/gray-releases",
                "{'format': 'yaml', 'content': 'a: 2', 'steps': [{'percentage': 100}]}").get("version");
        byte[] backup = backup();
        call("POST", set + "/actions", "{'action': 'abandon'}");
        call("POST", gray + "/actions", "{'action': 'abort'}");

        restore(backup);

        assertThat(call("GET", set, "").get("status").asString()).isEqualTo("abandoned");
        assertThat(call("GET", gray, "").get("status").asString()).isEqualTo("aborted");
    }

    @Test
    void aCanaryThatWasRolledBackStaysSo() {
        String canary = "/services/billing/canary";
        call("PUT", "/configs/roster.routing.billing",
                "{'format': 'yaml', 'content': 'canary: {version: v2, baseline: v1, steps: [5, 50], interval: 1m}'}");
        await().atMost(PATIENCE).until(() -> send(request(NAMESPACE + canary)).statusCode() == 200);
        byte[] backup = backup();
        restore(backup);
        assertThat(call("GET", canary, "").at("/analysis/waitingFor").asString()).isEqualTo("resume");
        call("POST", canary + "/actions", "{'action': 'roll_back', 'version': 'v2'}");

        restore(backup);

        assertThat(call("GET", canary, "").get("phase").asString()).isEqualTo("rolled_back");
    }

    @Test
    void aPollerWithALostVersionGetsTheNewOne() {
        publish("a: 1");
        byte[] backup = backup();
        publish("a: lost");
        String lost = send(request(NAMESPACE + "/configs/orders")).headers().firstValue("ETag").orElseThrow();

        restore(backup);
        publish("a: new");

        assertThat(send(request(NAMESPACE + "/configs/orders").header("If-None-Match", lost)).body())
                .contains("a: new");
    }

    @Test
    void aBlockingQueryOfConsulReturns() {
        send(consul("").PUT(BodyPublishers.ofString("before")));
        byte[] backup = backup();
        send(consul("").PUT(BodyPublishers.ofString("lost")));
        String index = send(consul("")).headers().firstValue("X-Consul-Index").orElseThrow();
        CompletableFuture<HttpResponse<String>> query = http.sendAsync(consul("?raw&wait=10m&index=" + index).build(),
                BodyHandlers.ofString());

        restore(backup);

        assertThat(query.thenApply(HttpResponse::body)).succeedsWithin(PATIENCE).isEqualTo("before");
    }

    @Test
    void instancesThatStartedSinceStayWithTheirSharedLease() {
        List<LeasedInstance> instances = List.of(server.client().leasedInstance("late", "a"),
                server.client().leasedInstance("late", "b"));
        byte[] backup = backup();
        instances.forEach(one -> one.register(INSTANCE));

        restore(backup);

        assertThat(server.client().registry().get("late").instances()).hasSize(2);
        instances.forEach(LeasedInstance::renew);
    }

    @Test
    void anInstanceThatHasLeftALiveSharedLeaseDoesNotReturn() {
        List.of("stays", "leaves").forEach(service -> server.client().leasedInstance(service, "a").register(INSTANCE));
        byte[] backup = backup();
        server.client().registry().deregister("leaves", "a");

        restore(backup);

        assertThat(server.client().registry().find("leaves", "a")).isEmpty();
        assertThat(server.client().registry().find("stays", "a")).isPresent();
    }

    private static void publish(String content) {
        call("PUT", "/configs/orders", "{'format': 'yaml', 'content': '" + content + "'}");
    }

    /** Calls the namespace, whatever version is current. The body is written with ' for ". */
    private static JsonNode call(String method, String path, String body) {
        HttpRequest.Builder request = request(NAMESPACE + path).header("Content-Type", "application/json").method(
                method,
                BodyPublishers.ofString(body.replace('\'', '"')));
        HttpResponse<String> first = send(request);
        HttpResponse<String> response = first.statusCode() == 428 ? send(request.header("If-Match", "*")) : first;
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return JsonMapper.shared().readTree(response.body());
    }

    private static byte[] backup() {
        return http.sendAsync(request("/api/v1/cluster/backup").build(), BodyHandlers.ofByteArray()).join().body();
    }

    private static void restore(byte[] backup) {
        HttpResponse<String> response = send(request("/api/v1/cluster/restore?confirm=replace-everything")
                .header("Content-Type", "application/octet-stream").POST(BodyPublishers.ofByteArray(backup)));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private static HttpRequest.Builder consul(String query) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + CONSUL_PORT + "/v1/kv/key" + query))
                .header("X-Consul-Token", token);
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(server.address().resolve(path)).header("Authorization", "Bearer " + token);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }
}
