package dev.roster.system.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.cloud.ServedRepository;
import dev.roster.test.RosterProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Ordinary mistakes with passwords, against a server with default settings. {@code -Droster.server.jar} selects another release. */
@Tag("long")
class OrdinaryMistakesIT {

    private static RosterProcess server;
    private static ServedRepository repository;
    private static JsonApi holder;
    private static JsonApi reader;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        repository = new ServedRepository(directory);
        server = RosterProcess.builder().property("roster.git.allowed-urls", repository.url())
                .property("roster.git.allowed-addresses", "127.0.0.1").build().start().awaitReady();
        JsonApi admin = JsonApi.of(server.address(), "admin", server.adminPassword());
        holder = admin.newUser("holder", "correct horse battery", "admin", true);
        reader = admin.newUser("reader", "correct horse battery", "reader", false);
    }

    @AfterAll
    static void stop() {
        server.close();
        repository.close();
    }

    private static JsonApi.Reply publish(String namespace, String content) {
        return holder.call("PUT", "/namespaces/" + namespace + "/configs/orders",
                Map.of("format", "properties", "content", content));
    }

    @Test
    void aPromotionKeepsProductionsPassword() {
        publish("staging", "size=2\ndb.password=staging123\n").required();
        long revision = publish("production", "size=1\ndb.password={secret}production-42\n").required().get("revision")
                .asLong();

        JsonNode set = holder.call("POST", "/namespaces/production/config-promotions",
                Map.of("from", "staging", "items", List.of("orders"), "revision", revision)).required()
                .at("/changeSet/id");
        holder.call("POST", "/namespaces/production/change-sets/" + set + "/actions", Map.of("action", "publish"))
                .required();

        assertThat(holder.get("/namespaces/production/configs/orders").text()).contains("size=2", "production-42");
    }

    @Test
    void aMarkedPasswordLeavesTheHistory() {
        publish("history", "pin=plain-4411\n").required();
        publish("history", "pin={secret}plain-4411\n").required();

        assertThat(reader.get("/namespaces/history/configs/orders/versions/1").required().toString())
                .doesNotContain("plain-4411");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pin={Secret}hunter2\n", "<<<<<<< HEAD\na=1\n=======\nb=2\n>>>>>>> main\n"})
    void aBrokenMarkerIsRejected(String content) {
        assertThat(publish("markers", content).status()).isEqualTo(400);
    }

    @Test
    void anApplicationGetsASecretBesideGit() throws Exception {
        holder.call("POST", "/namespaces/git/secret-changes",
                Map.of("path", "orders/db", "fields", Map.of("password", "beside-git"))).required();
        repository.commit(Map.of("orders.properties", "db.password={roster}orders/db#password\n"));
        holder.call("PUT", "/namespaces/git/git", Map.of("url", repository.url(), "branch", "main")).required();
        holder.call("PUT", "/namespaces/git/applications/orders", Map.of()).required();
        JsonApi application = new JsonApi(server.address(), "Bearer " + holder
                .call("POST", "/namespaces/git/applications/orders/tokens",
                        Map.of("description", "test", "secrets", true))
                .required().get("secret").asString());

        RotationBed.soon().untilAsserted(
                () -> assertThat(application.get("/namespaces/git/configs/orders").text()).contains("beside-git"));
    }

    @Test
    void theFirstPasswordIsNotLogged() {
        RotationBed.soon().until(() -> server.log().contains("admin-password"));

        assertThat(server.log()).doesNotContain(server.adminPassword());
    }
}
