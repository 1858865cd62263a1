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

/** The namespaces of the last release become environments, and restoring its backup takes back no decision about them. */
@Tag("long")
class ReleasedEnvironmentsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void namespacesGetRecordsThatOutlastARestore() throws IOException {
        RosterProcessBuilder settings = RosterProcess.builder().serverJar(ReleasedServer.last().jar());
        try (RosterProcess server = settings.build().start().awaitReady()) {
            RosterClient admin = server.client();
            for (String name : List.of("shop-prod", "shop-dev", "eu", "purged")) {
                admin.inNamespace(name).configs().create("orders", new PublishRequest(ConfigFormat.YAML, "a: 1", null));
            }
            admin.api().tell(ApiCall.put("/namespaces/prodution/applications/orders").body(Map.of()));
            ByteArrayOutputStream backup = new ByteArrayOutputStream();
            admin.api().download(ApiCall.get("/cluster/backup"), backup);

            server.stop();
            settings.ownServerJar();
            server.restart();
            admin.api().tell(ApiCall.post("/cluster/finalize").patient(PATIENCE));
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(environments(admin))
                    .containsExactly("default", "eu", "prodution", "purged", "shop-dev", "shop-prod!"));

            admin.api().tell(ApiCall.put("/environments/eu").body(Map.of("production", true, "order", 60)));
            admin.api().tell(ApiCall.delete("/environments/shop-dev"));
            admin.api().tell(ApiCall.delete("/environments/purged").query("purge", true).query("confirm", "purged"));
            admin.api().tell(ApiCall.delete("/environments/prodution"));
            admin.api().tell(
                    ApiCall.post("/cluster/restore").query("confirm", "replace-everything").body(backup.toByteArray()));

            assertThat(environments(admin)).containsExactly("default", "purged", "shop-prod!", "eu!");
            assertThat(admin.inNamespace("purged").configs().get("orders").content()).isEqualTo("a: 1");
            assertThatThrownBy(() -> admin.inNamespace("shop-dev").configs().get("orders"))
                    .hasMessageContaining("was deleted");
            admin.api().tell(ApiCall.post("/environments/shop-dev/undelete"));
            assertThat(admin.inNamespace("shop-dev").configs().get("orders").content()).isEqualTo("a: 1");
        }
    }

    /** Returns the names in their order, with a mark for production. */
    private static List<String> environments(RosterClient admin) {
        return admin.api().ask(ApiCall.get("/environments"), JsonNode.class).get("items").valueStream()
                .map(one -> one.get("name").asString() + (one.get("production").asBoolean() ? "!" : "")).toList();
    }
}
