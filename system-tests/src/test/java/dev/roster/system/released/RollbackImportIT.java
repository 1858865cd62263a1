package dev.roster.system.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.system.operations.ServerCommand;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The manual's rollback of a finalized upgrade. The export comes from a new server, whose data key is not in the backup either. */
@Tag("long")
class RollbackImportIT {
    private static final String LIMITS = "/namespaces/default/configs/limits";
    private static final String FLAGS = """
            flags:
              express:
                state: ENABLED
                variants: {a: true, b: false}
                defaultVariant: a
            """;

    @TempDir
    Path directory;

    @Test
    void theLastReleaseTakesWhatItCanAndTheRestIsNamed() throws IOException {
        export();
        String token = backUpDuringAGrayRelease();
        assertThat(ServerCommand
                .run(directory, Duration.ofMinutes(2), "restore", "older.backup", "--roster.data-dir=restored")
                .exitCode()).isZero();
        RosterProcessBuilder settings = RosterProcess.builder().dataDirectory(directory.resolve("restored"));
        try (RosterProcess server = settings.build().start().awaitReady();
                RosterClient admin = ReleasedData.client(server.address(), Credentials.token(token))) {
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(run(server, 0, "rollout status")).contains("paused"));
            run(server, 0, "rollout abort limits");
            server.stop();
            settings.serverJar(ReleasedServer.last().jar());
            server.restart();
            assertThat(
                    admin.api().ask(ApiCall.get(LIMITS + "/gray-releases/2"), JsonNode.class).path("status").asString())
                    .isEqualTo("aborted");
            assertThat(run(server, 1, "rollout status")).contains("may be too old");

            assertThat(run(server, 1, "config import shop.zip")).contains("add --skip-malformed");
            assertThat(admin.configs().find("orders")).isEmpty();

            assertThat(run(server, 0, "config import shop.zip --skip-malformed"))
                    .containsPattern("malformed +database.yaml:2 +found a secret whose data key")
                    .containsPattern("malformed +roster.flags.orders.yaml:1 +found a flag set in YAML")
                    .contains("imported from roster into default: 1 created");
            assertThat(admin.configs().get("orders").content()).isEqualTo("size: 2");

            admin.configs().publish("orders", admin.configs().get("orders").version(), yaml("size: 1"));
            admin.api().ask(ApiCall.put("/namespaces/default/publish-rules").header("If-None-Match", "*")
                    .body(Map.of("reviewRequired", true)), JsonNode.class);
            String again = "config import shop.zip --skip-malformed --conflict=new_version";
            assertThat(run(server, 1, again)).contains("add --change-set=TITLE");
            assertThat(run(server, 4, again + " --change-set=Rollback")).contains("1 changed", "2 malformed",
                    "is waiting for review");
        }
    }

    /** Returns an admin's token. */
    private String backUpDuringAGrayRelease() throws IOException {
        Path data = Files.createDirectory(directory.resolve("older"));
        try (RosterProcess server = RosterProcess.builder().dataDirectory(data).serverJar(ReleasedServer.last().jar())
                .build().start().awaitReady(); RosterClient admin = signIn(server, data)) {
            admin.configs().create("limits", yaml("size: 1"));
            admin.api()
                    .ask(ApiCall.post(LIMITS + "/gray-releases").replacing(1).body(Map.of("format", "yaml", "content",
                            "size: 0", "steps", List.of(Map.of("percentage", 50, "bake", "PT1H")))), JsonNode.class);
            run(server, 0, "backup older.backup");
            return Files.readString(directory.resolve("token"));
        }
    }

    private void export() throws IOException {
        Path data = Files.createDirectory(directory.resolve("newer"));
        try (RosterProcess server = RosterProcess.builder().dataDirectory(data).build().start().awaitReady();
                RosterClient admin = signIn(server, data)) {
            admin.configs().create("orders", yaml("size: 2"));
            admin.configs().create("database", yaml("user: shop\npassword: '{secret}hunter22'"));
            admin.configs().create("roster.flags.orders", yaml(FLAGS));
            run(server, 0, "config export shop.zip");
        }
    }

    private static PublishRequest yaml(String text) {
        return new PublishRequest(ConfigFormat.YAML, text, null, null);
    }

    private RosterClient signIn(RosterProcess server, Path data) throws IOException {
        String token = ReleasedData.token(server, data);
        Files.writeString(directory.resolve("token"), token);
        return ReleasedData.client(server.address(), Credentials.token(token));
    }

    private String run(RosterProcess server, int code, String line) {
        ServerCommand command = ServerCommand.run(directory, Duration.ofMinutes(2),
                Stream.concat(Stream.of(line.split(" ", -1)),
                        Stream.of("--url=" + server.address(), "--token-file=" + directory.resolve("token")))
                        .toArray(String[]::new));
        assertThat(command.exitCode()).as(command.output()).isEqualTo(code);
        return command.output();
    }
}
