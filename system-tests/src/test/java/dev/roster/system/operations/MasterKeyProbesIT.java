package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling update to the wrong master key, as after {@code helm rollback} past a rotation, stops at the first member. */
@Tag("long")
class MasterKeyProbesIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String MASTER = "roster-master-1.";

    @TempDir
    private Path directory;

    @Test
    void aMemberWithoutTheKeyIsReadyOnlyIfNoMajorityHasIt() throws Exception {
        PlantedSecrets secrets = new PlantedSecrets(directory);
        String right = secrets.key("right", MASTER);
        String wrong = secrets.key("wrong", MASTER);
        List<Path> files = new ArrayList<>();
        try (RosterCluster cluster = RosterCluster.start(3, builder -> {
            files.add(secrets.file(right));
            builder.property("roster.secrets.master-key-file", files.getLast().toString());
        })) {
            assertThat(call(cluster, cluster.awaitLeader(), "PUT", "/api/v1/namespaces/default/configs/billing", """
                    {"format": "yaml", "content": "password: '{secret}sesame'"}""").statusCode()).isEqualTo(201);
            RosterProcess first = cluster.members().getFirst();

            restart(first, files.getFirst(), wrong);
            await("its verdict").atMost(PATIENCE).failFast("it was ready", first::isReady)
                    .until(() -> first.log().contains("This member is not ready until it has the missing master key"));
            assertThat(first.isReady()).isFalse();
            assertThat(call(cluster, first, "GET", "/actuator/health/readers", "").statusCode()).isEqualTo(503);
            assertThat(call(cluster, first, "POST", "/api/v1/namespaces/default/secret-keys/rotation", "").body())
                    .contains("secrets-unavailable", "is missing on");
            assertThat(ServerCommand.run(directory, PATIENCE, "doctor", "--url=" + cluster.awaitLeader().address(),
                    "--token-file=" + secrets.file(cluster.token())).output())
                    .contains(cluster.id(first) + " lacks master key");
            try (ConsoleVisitor console = new ConsoleVisitor(cluster.awaitLeader().address(),
                    SSLContext.getDefault())) {
                console.signIn("admin", cluster.adminPassword());
                await().atMost(PATIENCE).untilAsserted(() -> assertThat(console.open("/console").body())
                        .contains("1 thing needs attention", "1 member lacks a master key"));
                assertThat(console.open("/console/cluster").body()).contains(cluster.id(first) + " lacks a master key");
            }

            Files.writeString(files.getFirst(), right + "\n" + wrong + "\n");
            first.awaitReady();

            // Both still have the data key in their caches.
            Files.writeString(files.getFirst(), wrong + "\n");
            await("it steps aside").atMost(PATIENCE).until(() -> !first.isReady());
            Files.writeString(files.get(1), wrong + "\n");
            await("the second notices").atMost(PATIENCE)
                    .until(() -> cluster.members().get(1).log().contains("cannot decrypt secrets"));
            cluster.members().forEach(RosterProcess::awaitReady);
        }
    }

    private static void restart(RosterProcess member, Path file, String key) throws IOException {
        member.stop();
        Files.writeString(file, key + "\n");
        member.start();
    }

    private static HttpResponse<String> call(RosterCluster cluster, RosterProcess member, String method, String path,
            String json) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(member.address().resolve(path))
                .headers("Authorization", "Bearer " + cluster.token(), "Content-Type", "application/json",
                        "If-None-Match", "*")
                .method(method, BodyPublishers.ofString(json)).build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, BodyHandlers.ofString());
        }
    }
}
