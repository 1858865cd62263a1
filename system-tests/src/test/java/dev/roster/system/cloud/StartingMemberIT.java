package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that starts without the others cannot catch up, so it stays in the state that others leave within a second. */
@Tag("long")
class StartingMemberIT {

    private final List<ProtocolPorts> ports = new ArrayList<>();

    @AutoClose
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Without security, since it could not tell who calls either. */
    @AutoClose
    private final RosterCluster cluster = RosterCluster.start(3,
            member -> ports.add(ProtocolPorts.enable(member.property("roster.security.enabled", "false"))));

    @Test
    void answersNoReadUntilItHasCaughtUp() throws IOException, InterruptedException {
        RosterProcess first = cluster.members().getFirst();
        URI api = first.address().resolve("/api/v1/");
        URI instance = api.resolve("namespaces/default/services/orders/instances/a");
        URI key = URI.create("http://127.0.0.1:" + ports.getFirst().consul() + "/v1/kv/a?stale");
        assertThat(send("PUT", instance, "{\"host\": \"a\", \"port\": 1, \"ttl\": \"PT1H\"}").statusCode())
                .isEqualTo(201);
        assertThat(send("PUT", key, "1").body()).isEqualToIgnoringWhitespace("true");

        cluster.members().forEach(RosterProcess::kill);
        first.start();
        await("it tells what it knows of the cluster").atMost(AllClientsIT.PATIENCE).ignoreExceptions()
                .until(() -> send("GET", api.resolve("cluster"), "").statusCode() == 200);

        assertThat(List.of(send("GET", instance, ""), send("GET", api.resolve("namespaces/default/config-export"), ""),
                send("POST", api.resolve("watch"), "{}"))).allSatisfy(refusal -> {
                    assertThat(refusal.statusCode()).isEqualTo(503);
                    assertThat(refusal.body()).contains("no-leader", "has not caught up");
                    assertThat(refusal.headers().firstValue("Retry-After")).isPresent();
                });
        await("Consul's port is open").atMost(AllClientsIT.PATIENCE).ignoreExceptions()
                .untilAsserted(() -> assertThat(send("GET", key, "").body()).isEqualTo("No cluster leader"));

        cluster.members().getLast().start();
        first.awaitReady();

        assertThat(send("GET", instance, "").statusCode()).isEqualTo(200);
        assertThat(send("GET", key, "").statusCode()).isEqualTo(200);
    }

    private HttpResponse<String> send(String method, URI uri, String body) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(uri).timeout(AllClientsIT.PATIENCE)
                .header("Content-Type", "application/json").method(method, BodyPublishers.ofString(body)).build(),
                BodyHandlers.ofString());
    }
}
