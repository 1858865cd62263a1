package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import dev.roster.server.fixture.git.GitHost;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disabling a flag and aborting a rollout always work, for owners and for users who are on call. */
class StoppingApiTest extends NamespaceTest {

    private static final String FLAGS = "roster.flags.orders";
    private static final String STATE = "/flag-sets/orders/flags/a/state";
    private static final String OFF = "{'enabled': false}";
    private static final String OFF_NOW = "{'enabled': false, 'emergency': 'Payments fail'}";
    private static final String ON_CALL = "{'role': 'editor', 'kind': 'on_call', 'name': 'orders'}";

    @Test
    void theKillSwitchEndsAGrayReleaseThatIsInItsWay() {
        admin().publish(FLAGS, "json", flags("ENABLED", "DISABLED"));
        long staged = admin().startGray(FLAGS, "json", flags("ENABLED", "ENABLED"));

        admin().ok("PUT", STATE, OFF);

        assertThat(evaluated("a")).isEqualTo("DISABLED");
        assertThat(admin().read("/configs/" + FLAGS + "/gray-releases/" + staged).get("status").asString())
                .isEqualTo("aborted");
    }

    @Test
    void theKillSwitchWorksOnASetThatFailsItsSchema() {
        admin().publish(FLAGS, "json", flags("ENABLED", "ENABLED"));
        admin().ok("PUT", "/configs/" + FLAGS + "/schema", "{'schema': '{\\'required\\': [\\'metadata\\']}'}");

        admin().ok("PUT", STATE, OFF);

        assertThat(evaluated("a")).isEqualTo("DISABLED");
    }

    @ParameterizedTest
    @ValueSource(strings = {FLAGS + ".json", FLAGS})
    void flagsInGitReachTheirApplicationAndCanBeOverridden(String file) {
        try (GitHost host = new GitHost()) {
            follow(host, file, "refuse");
            assertThat(evaluated("a")).isEqualTo("STATIC");
            assertThat(admin().content("roster.routing.orders")).contains("rules");

            admin().ok("PUT", STATE, OFF_NOW);
            push(host, file, flags("ENABLED", "DISABLED"));

            assertThat(List.of(evaluated("a"), evaluated("b"))).containsOnly("DISABLED");
            assertThat(admin().read("/git").at("/overrides/0/reason").asString()).isEqualTo("Payments fail");
            admin().ok("PUT", STATE, "{'enabled': true}");
            assertThat(evaluated("a")).isEqualTo("STATIC");
            assertThat(admin().read("/git").has("overrides")).isFalse();

            admin().ok("PUT", STATE, OFF);
            push(host, file, flags("DISABLED", "DISABLED"));
            assertThat(admin().read("/git").has("overrides")).isFalse();
            push(host, file, flags("ENABLED", "ENABLED"));
            assertThat(evaluated("a")).isEqualTo("STATIC");
        } finally {
            admin().call("DELETE", "/git", "");
        }
    }

    @Test
    void theKillSwitchCommitsOneWordOfAYamlFile() {
        String yaml = "# Orders\nflags:\n  a:\n    state: ENABLED # A\n    variants: {on: true}\n";
        try (GitHost host = new GitHost()) {
            follow(host, FLAGS + ".yaml", "commit");
            push(host, FLAGS + ".yaml", yaml);

            admin().ok("PUT", STATE, OFF);

            assertThat(evaluated("a")).isEqualTo("DISABLED");
            assertThat(host.read(FLAGS + ".yaml")).isEqualTo(yaml.replace("ENABLED", "DISABLED"));
        } finally {
            admin().call("DELETE", "/git", "");
        }
    }

    @Test
    void theKillSwitchCommitsIfItCanAndWorksIfGitIsDown() {
        try (GitHost host = new GitHost()) {
            follow(host, FLAGS + ".json", "commit");
            admin().ok("PUT", "/flag-sets/orders/flags/b/state", OFF);
            assertThat(host.read(FLAGS + ".json")).contains("DISABLED");
            assertThat(admin().read("/git").has("overrides")).isFalse();
            host.requirePassword("another", "password");

            admin().ok("PUT", STATE, OFF);

            assertThat(evaluated("a")).isEqualTo("DISABLED");
            assertThat(admin().read("/git").at("/overrides/0/flag").asString()).isEqualTo("a");
        } finally {
            admin().call("DELETE", "/git", "");
        }
    }

    private void follow(GitHost host, String file, String edits) {
        host.commit(Map.of("orders.yml", "a: 1", "roster.routing.orders.json", "{\"rules\": []}"));
        admin().ok("PUT", "/git", "{'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D', 'edits': '" + edits + "'}");
        push(host, file, flags("ENABLED", "ENABLED"));
    }

    private void push(GitHost host, String file, String content) {
        host.commit(Map.of(file, content.replace('\'', '"')));
        assertThat(admin().ok("POST", "/git/fetch", "").has("failure")).isFalse();
    }

    @Test
    void oneGrantCoversAllOfAnApplication() {
        admin().ok("PUT", "/applications/orders-api", "{}");
        admin().publish("application", "yaml", "a: 1\n");
        User team = user("team", "none", false, "{'role': 'editor', 'kind': 'owner', 'name': 'orders'}");

        team.publish("orders-eu", "yaml", "b: 1\n");
        team.publish(FLAGS, "json", flags("ENABLED", "ENABLED"));
        team.publish("roster.routing.orders", "yaml", "rules: []\n");
        team.ok("PUT", "/services/orders/definition", "{'owner': 'team'}");
        team.ok("PUT", STATE, OFF);

        assertThat(team.read("/flags").get("total").asInt()).isEqualTo(2);
        assertThat(team.read("/effective-config?application=orders&profiles=eu").get("properties")).hasSize(2);
        for (String item : List.of("application", "orders-api", "orders-api-eu", "orders2", "roster.flags.billing")) {
            assertThat(team.status("PUT", "/configs/" + item, "{" + document("json", "{}") + "}")).as(item)
                    .isEqualTo(403);
        }
        assertThat(admin().read("/grants/user:" + team.name).get("grants").toString()).contains("\"kind\":\"owner\"");
    }

    @Test
    void anOwnerLosesTheItemsOfAServiceThatLooksLikeAProfileOnceItRegisters() {
        admin().publish("orders-api", "yaml", "a: 1\n");
        User team = user("team", "none", false, "{'role': 'editor', 'kind': 'owner', 'name': 'orders'}");
        team.read("/configs/orders-api");

        admin().ok("PUT", "/services/orders-api/instances/1", "{'host': '127.0.0.1', 'port': 1}");

        assertThat(team.status("GET", "/configs/orders-api", "")).isEqualTo(403);
        assertThat(team.read("/configs").toString()).doesNotContain("orders-api");
    }

    @Test
    void aSharedItemNamesOnlyTheClientsOfApplicationsThatTheCallerReads() {
        admin().publish("application", "yaml", "a: 1\n");
        for (String application : List.of("billing", "orders")) {
            admin().ok("PUT", "/config-reports/" + application + "-1", "{'application': '" + application
                    + "', 'items': [{'name': 'application', 'fetchedVersion': 1, 'errors': [{'message': 'no'}]}]}");
        }
        User team = user("team", "none", false, "{'role': 'editor', 'kind': 'owner', 'name': 'orders'}");

        for (String path : List.of("/configs/application/clients", "/configs/application/adoption",
                "/config-adoption", "/overview")) {
            assertThat(team.read(path).toString()).as(path).contains("orders-1").doesNotContain("billing");
            assertThat(admin().read(path).toString()).as(path).contains("billing-1");
        }
    }

    @Test
    void existingGrantsDoNotWiden() {
        admin().publish(FLAGS, "json", flags("ENABLED", "ENABLED"));

        assertThat(user("team", "none", false, "{'role': 'editor', 'kind': 'all', 'name': 'o*'}").status("PUT", STATE,
                OFF_NOW)).isEqualTo(403);
    }

    @Test
    void onCallStopsAndUndoesWithoutReviewAndNothingElse() {
        admin().publish(FLAGS, "json", flags("ENABLED", "ENABLED"));
        admin().publish("orders", "yaml", "a: 1\n");
        admin().publish("orders", "yaml", "a: 2\n");
        admin().publish("billing", "yaml", "a: 1\n");
        long staged = admin().startGray("orders", "yaml", "a: 3\n");
        requireReview();
        User pager = user("pager", "none", false, ON_CALL);
        String reason = "'emergency': 'Payments fail'";

        assertThat(pager.call("PUT", STATE, OFF).body()).contains("emergency");
        pager.ok("PUT", STATE, OFF_NOW);
        pager.ok("POST", "/configs/orders/gray-releases/" + staged + "/actions",
                "{'action': 'abort', 'comment': 'Payments fail'}");
        assertThat(pager.status("POST", "/configs/orders/rollback", "{'toVersion': " + staged + ", " + reason + "}"))
                .isEqualTo(403);
        pager.ok("POST", "/configs/orders/rollback", "{'toVersion': 1, " + reason + "}");

        assertThat(evaluated("a")).isEqualTo("DISABLED");
        assertThat(admin().read("/emergency-publications").get("items")).hasSize(3);
        assertThat(List.of(pager.status("PUT", STATE, "{'enabled': true, " + reason + "}"),
                pager.status("POST", "/configs/" + FLAGS + "/rollback",
                        "{'toVersion': 1, 'enableFlags': true, " + reason + "}"),
                pager.status("POST", "/configs/billing/rollback", "{'toVersion': 1, " + reason + "}"),
                pager.status("PUT", "/configs/orders", "{" + document("yaml", "a: 4\n") + ", " + reason + "}")))
                .containsOnly(403);
    }

    @Test
    void onCallRollsACanaryBack() {
        admin().publish("roster.routing.orders", "yaml", "canary: {version: v2}\n");
        User pager = user("pager", "none", false, ON_CALL);
        Awaitility.await().atMost(PATIENCE).until(() -> pager.status("GET", "/services/orders/canary", "") == 200);
        String action = "{'action': '%s', 'version': 'v2', 'emergency': 'Errors'}";

        assertThat(pager.status("POST", "/services/orders/canary/actions", action.formatted("promote"))).isEqualTo(403);
        pager.ok("POST", "/services/orders/canary/actions", action.formatted("roll_back"));

        assertThat(pager.read("/services/orders/canary").get("phase").asString()).isEqualTo("rolled_back");
        assertThat(admin().read("/emergency-publications").get("items")).hasSize(1);
    }
}
