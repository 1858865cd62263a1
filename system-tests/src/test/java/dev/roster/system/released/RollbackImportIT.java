package dev.roster.system.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.system.operations.ServerCommand;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The import that ends the rollback of a finalized upgrade. An empty server of the last release stands for its restored backup. */
@Tag("long")
class RollbackImportIT {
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
        Path data = Files.createDirectory(directory.resolve("older"));
        try (RosterProcess server = RosterProcess.builder().dataDirectory(data).serverJar(ReleasedServer.last().jar())
                .build().start().awaitReady(); RosterClient admin = signIn(server, data)) {
            assertThat(run(server, 1, "config import shop.zip")).contains("add --skip-malformed");
            assertThat(admin.configs().find("orders")).isEmpty();

            assertThat(run(server, 0, "config import shop.zip --skip-malformed"))
                    .containsPattern("malformed +database.yaml:2 +found a secret whose data key")
                    .containsPattern("malformed +roster.flags.orders.yaml:1 +found a flag set in YAML")
                    .contains("imported from roster into default: 1 created");
            assertThat(admin.configs().get("orders").content()).isEqualTo("size: 2");

            admin.configs().publish("orders", 1, yaml("size: 1"));
            admin.api().ask(ApiCall.put("/namespaces/default/publish-rules").header("If-None-Match", "*")
                    .body(Map.of("reviewRequired", true)), JsonNode.class);
            String again = "config import shop.zip --skip-malformed --conflict=new_version";
            assertThat(run(server, 1, again)).contains("add --change-set=TITLE");
            assertThat(run(server, 4, again + " --change-set=Rollback")).contains("1 changed", "2 malformed",
                    "is waiting for review");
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
