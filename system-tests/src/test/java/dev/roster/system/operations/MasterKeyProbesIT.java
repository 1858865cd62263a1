package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
            publishASecret(cluster);
            RosterProcess first = cluster.members().getFirst();

            restart(first, files.getFirst(), wrong);
            await("its verdict").atMost(PATIENCE).failFast("it was ready", first::isReady)
                    .until(() -> first.log().contains("This member is not ready while it cannot decrypt secrets"));
            assertThat(first.isReady()).isFalse();

            Files.writeString(files.getFirst(), right + "\n" + wrong + "\n");
            first.awaitReady();

            restart(first, files.getFirst(), wrong);
            restart(cluster.members().get(1), files.get(1), wrong);
            cluster.members().forEach(RosterProcess::awaitReady);
        }
    }

    private static void restart(RosterProcess member, Path file, String key) throws IOException {
        member.stop();
        Files.writeString(file, key + "\n");
        member.start();
    }

    private static void publishASecret(RosterCluster cluster) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest
                .newBuilder(cluster.awaitLeader().address().resolve("/api/v1/namespaces/default/configs/billing"))
                .headers("Authorization", "Bearer " + cluster.token(), "Content-Type", "application/json",
                        "If-None-Match", "*")
                .PUT(BodyPublishers.ofString("""
                        {"format": "yaml", "content": "password: '{secret}sesame'"}""")).build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThat(client.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(201);
        }
    }
}
