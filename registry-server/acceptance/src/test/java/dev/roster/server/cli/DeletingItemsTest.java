package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.User;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.server.protocol.Protocol;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The same deletion of an item in use, through every entrance. */
class DeletingItemsTest extends CommandTest {
    private static final String DEPENDENT = "1 running instance depends on it: orders/orders-1";

    private Instant beforeCreation;

    @BeforeEach
    void useAnItem() {
        beforeCreation = Instant.now().minusMillis(1);
        admin().publish("orders", "yaml", "size: 1\n");
        admin().ok("PUT", "/config-reports/orders-1",
                "{'application': 'orders', 'items': [{'name': 'orders', 'fetchedVersion': 1, 'appliedVersion': 1}]}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "list of changes", "change set", "schedule", "review with a schedule", "undo",
            "restore"})
    void theApiWaitsForTheName(String entrance) {
        Function<String, HttpResponse<String>> attempt = switch (entrance) {
            case "delete" -> query -> admin().call("DELETE", "/configs/orders" + query, "");
            case "list of changes" ->
                post("/config-changes", "{'changes': [{'name': 'orders', 'action': 'delete', 'expectedVersion': 1}]}");
            case "change set" -> post(actionsOfADeletion(), "{'action': 'publish'}");
            case "schedule" -> scheduling(actionsOfADeletion(), "schedule");
            case "review with a schedule" -> scheduling(actionsOfADeletion(), "request_review");
            case "undo" -> post("/config-undos", "{'versions': {'orders': [1]}}");
            default -> post("/config-undos", "{'at': '" + beforeCreation + "'}");
        };

        User reviewer = entrance.startsWith("review") ? user("reviewer", "editor", false) : null;
        for (String query : List.of("", "?confirm=billing")) {
            JsonNode problem = read(attempt.apply(query), JsonNode.class);
            assertThat(problem.path("code").asString("")).isEqualTo("confirmation-required");
            assertThat(problem.path("detail").asString()).contains(DEPENDENT);
            assertThat(problem.at("/violations/0/value").asString()).isEqualTo("orders");
            assertThat(exists()).isTrue();
        }

        HttpResponse<String> confirmed = attempt.apply("?confirm=billing&confirm=orders");
        assertThat(confirmed.statusCode()).as(confirmed.body()).isLessThan(300);
        if (reviewer != null) {
            assertThat(reviewer.act(1, "approve").statusCode()).isEqualTo(200);
        }
        await().atMost(PATIENCE).until(() -> !exists());
    }

    @ParameterizedTest
    @ValueSource(strings = {"config delete orders", "change publish 1", "change revert orders@1"})
    void theCommandLineNamesTheOption(String command) {
        actionsOfADeletion();

        assertThat(roster(3, command)).contains(DEPENDENT, "add --confirm=orders");
        assertThat(exists()).isTrue();

        roster(0, command + " --confirm=orders");
        assertThat(exists()).isFalse();
        roster(0, "config undelete orders");
        assertThat(admin().content("orders")).isEqualTo("size: 1\n");
    }

    @Test
    void theJavaClientHasAMethodOfItsOwn() {
        try (RosterClient client = RosterClient.builder().address("http://127.0.0.1:" + port()).namespace(namespace)
                .credentials(Credentials.token(adminToken())).build()) {
            assertThatThrownBy(() -> client.configs().delete("orders", 1)).hasMessageContaining(DEPENDENT);

            client.configs().deleteInUse("orders", 1);
        }
        assertThat(exists()).isFalse();
    }

    @Test
    void nacosCannotConfirmButDeletesWhatNoInstanceUses() {
        admin().publish("billing", "yaml", "size: 1\n");
        Function<String, HttpResponse<String>> remove = item -> send(HttpRequest.newBuilder(URI.create(
                "http://127.0.0.1:" + port(Protocol.NACOS) + "/nacos/v1/cs/configs?group=DEFAULT_GROUP&dataId=" + item
                        + ".yaml&tenant=" + namespace + "&accessToken=" + adminToken()))
                .DELETE());

        assertThat(remove.apply("orders").body()).contains(DEPENDENT);
        assertThat(remove.apply("billing").body()).isEqualTo("true");

        assertThat(exists()).isTrue();
        assertThat(admin().status("GET", "/configs/billing", "")).isEqualTo(404);
    }

    @Test
    void aScheduledDeletionIsHeldIfTheItemCameIntoUse() {
        admin().publish("billing", "yaml", "size: 1\n");
        long set = admin().createSet();
        admin().ok("PUT", "/change-sets/" + set + "/drafts/billing", "{'action': 'delete', 'baseVersion': 1}");
        assertThat(scheduling("/change-sets/" + set + "/actions", "schedule").apply("").statusCode()).isEqualTo(200);

        admin().ok("PUT", "/config-reports/billing-1", "{'items': [{'name': 'billing', 'fetchedVersion': 1}]}");

        await().atMost(PATIENCE).until(() -> admin().read("/change-sets/" + set).path("failure").asString("")
                .contains("depends on it: billing-1"));
        assertThat(admin().status("GET", "/configs/billing", "")).isEqualTo(200);
    }

    @Test
    void previewsListTheDependentsAndChangeNothing() {
        admin().publish("unused", "yaml", "size: 1\n");

        assertThat(roster(0, "config clients orders")).contains("orders-1");
        assertThat(roster(0, "config search size")).contains("orders:1");
        assertThat(roster(0, "config delete orders --preview")).contains("Used by instance orders/orders-1",
                "Can be brought back until", "Needs --confirm=orders");
        assertThat(roster(0, "change revert orders@1 --preview")).contains("(deleted)");
        assertThat(roster(0, "config delete unused --preview")).contains("Nothing is known to depend on it");

        assertThat(exists()).isTrue();
        assertThat(roster(0, "config delete unused")).contains("unused version 2: deleted");
        assertThat(roster(0, "config delete unused")).contains("unused version 2: deleted");
    }

    private String actionsOfADeletion() {
        String set = "/change-sets/" + admin().createSet();
        admin().ok("PUT", set + "/drafts/orders", "{'action': 'delete', 'baseVersion': 1}");
        return set + "/actions";
    }

    private Function<String, HttpResponse<String>> post(String path, String body) {
        return query -> admin().call("POST", path + query, body);
    }

    /** The time leaves room for the requests that must come before it. */
    private Function<String, HttpResponse<String>> scheduling(String path, String action) {
        return query -> admin().call("POST", path + query,
                "{'action': '" + action + "', 'publishAt': '" + Instant.now().plusSeconds(3) + "'}");
    }

    private boolean exists() {
        return admin().status("GET", "/configs/orders", "") == 200;
    }
}
