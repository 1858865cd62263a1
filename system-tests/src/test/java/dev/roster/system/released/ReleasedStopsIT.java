package dev.roster.system.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The last release kept no records of stops. What it has stopped stays stopped after an upgrade, also when its own backup is restored. */
@Tag("long")
class ReleasedStopsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String NAMESPACE = "/namespaces/default";
    private static final String FLAGS = "roster.flags.orders";
    private static final String CANARY = NAMESPACE + "/services/orders/canary";
    private static final String GRAY_RELEASE = NAMESPACE + "/configs/orders/gray-releases/2";

    @Test
    void stopsOfTheLastReleaseOutlastARollbackAndARestore() throws IOException {
        RosterProcessBuilder settings = RosterProcess.builder().serverJar(ReleasedServer.last().jar());
        try (RosterProcess server = settings.build().start().awaitReady()) {
            RosterClient admin = server.client();
            create(admin, FLAGS, "flags: {beta: {state: ENABLED, variants: {a: true}, defaultVariant: a}}");
            create(admin, "roster.routing.orders", "canary: {version: v2, steps: [5, 50], interval: 1h}");
            create(admin, "orders", "a: 1");
            admin.api().tell(ApiCall.post(NAMESPACE + "/configs/orders/gray-releases").replacing(1)
                    .body(Map.of("format", "yaml", "content", "a: 2", "steps", List.of(Map.of("percentage", 10)))));
            admin.api().tell(
                    ApiCall.put("/users/leaver").body(Map.of("role", "reader", "password", "correct horse battery")));
            await().atMost(PATIENCE).ignoreExceptions().until(() -> read(admin, CANARY).has("phase"));
            ByteArrayOutputStream backup = new ByteArrayOutputStream();
            admin.api().download(ApiCall.get("/cluster/backup"), backup);

            admin.api()
                    .tell(ApiCall.put(NAMESPACE + "/flag-sets/orders/flags/beta/state").body(Map.of("enabled", false)));
            admin.api().tell(
                    ApiCall.post(GRAY_RELEASE + "/actions").header("If-Match", "*").body(Map.of("action", "abort")));
            admin.api().tell(ApiCall.post(CANARY + "/actions").body(Map.of("action", "roll_back", "version", "v2")));
            admin.api().tell(ApiCall.delete("/users/leaver"));
            server.stop();
            settings.ownServerJar();
            server.restart();
            admin.api().tell(ApiCall.post("/cluster/finalize").patient(PATIENCE));

            assertThatThrownBy(
                    () -> admin.api().tell(ApiCall.post(NAMESPACE + "/configs/" + FLAGS + "/rollback").replacing(2)
                            .body(Map.of("toVersion", 1))))
                    .hasMessageContaining("disabled flags");
            admin.api().tell(
                    ApiCall.post("/cluster/restore").query("confirm", "replace-everything").body(backup.toByteArray()));

            assertThat(admin.configs().get(FLAGS).content()).contains("DISABLED");
            assertThat(read(admin, GRAY_RELEASE).get("status").asString()).isEqualTo("aborted");
            assertThat(read(admin, CANARY).get("phase").asString()).isEqualTo("rolled_back");
            assertThat(read(admin, "/users").findValuesAsString("name")).containsExactly("admin");
        }
    }

    private static void create(RosterClient admin, String item, String content) {
        admin.configs().create(item, new PublishRequest(ConfigFormat.YAML, content, null));
    }

    private static JsonNode read(RosterClient admin, String path) {
        return admin.api().ask(ApiCall.get(path), JsonNode.class);
    }
}
