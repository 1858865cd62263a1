package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.check.MetadataSupply;
import dev.roster.server.deletion.Deletions;
import dev.roster.server.feed.Namespaces;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.retirement.Retirements;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Store;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/** The end of an application's life, by command line and API. */
class RetiringTest extends CommandTest {
    private final String app = "shop" + namespace.replace("changes-", "");
    private final String flags = "roster.flags." + app;

    @Autowired
    private Store store;
    @Autowired
    private ApplicationContext beans;

    private String onboard(User admin) {
        admin.ok("PUT", "/applications/" + app, "{'profiles': ['eu']}");
        admin.publish(app, "yaml", "password: '{secret}s3cret'\n");
        return admin.ok("POST", "/applications/" + app + "/tokens", "{'description': 'x', 'secrets': true}")
                .get("secret").asString();
    }

    private HttpResponse<String> read(String token) {
        return send(withToken(get("/api/v1/namespaces/" + namespace + "/configs/" + app), token));
    }

    private void start(String token) {
        assertThat(send(json(
                withToken(get("/api/v1/namespaces/" + namespace + "/services/" + app + "/instances/one"), token), "PUT",
                "{\"host\":\"127.0.0.1\",\"port\":1,\"ttl\":\"PT5M\"}")).statusCode()).isEqualTo(201);
    }

    private List<String> items(User admin) {
        return admin.read("/configs").get("items").valueStream().map(item -> item.get("name").asString()).toList();
    }

    @Test
    void anAccountWithARunningInstanceWaitsForItsName() {
        String token = onboard(admin());
        start(token);

        assertThat(admin().ok("DELETE", "/applications/" + app + "?preview=true", "").get("instances")).hasSize(1);
        HttpResponse<String> refused = admin().call("DELETE", "/applications/" + app, "");
        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(refused.body()).contains("confirmation-required", app + "/one", "recently used token");
        assertThat(read(token).statusCode()).isEqualTo(200);

        assertThat(admin().status("DELETE", "/applications/" + app + "?confirm=" + app, "")).isEqualTo(204);
        assertThat(items(admin())).containsExactly(app);
        roster(0, "app undelete " + app);
        assertThat(admin().read("/applications").at("/items/0/profiles/0").asString()).isEqualTo("eu");
        assertThat(read(token).statusCode()).isEqualTo(401);
    }

    @Test
    void takesAllThatIsItsOwnAndBringsItBackWithoutTokens() {
        String token = onboard(admin());
        start(token);
        admin().ok("PUT", "/applications/" + app + "-api", "{}");
        Stream.of("-eu", "-api", "-api-eu", "-batch")
                .forEach(suffix -> admin().publish(app + suffix, "yaml", "a: 1\n"));
        admin().publish(flags, "json", flags("ENABLED", "ENABLED"));
        admin().publish("roster.routing." + app, "yaml", "rules: []\n");
        admin().ok("PUT", "/config-reports/one",
                "{'application': '" + app + "', 'items': [{'name': '" + app + "-eu', 'fetchedVersion': 1}]}");
        admin().ok("PUT", "/services/" + app + "/definition", "{'owner': 'team-a'}");
        admin().in(namespace + "-shared").ok("PUT", "/grants/application:" + namespace + ":" + app,
                "{'grants': [{'role': 'reader'}]}");
        user("eve", "none", false, "{'role': 'editor', 'kind': 'owner', 'name': '" + app + "'}",
                "{'role': 'editor', 'kind': 'on_call', 'name': '" + app + "'}",
                "{'role': 'editor', 'kind': 'owner', 'name': '" + app + "-api'}");
        List<String> before = items(admin());
        assertThat(read(token).body()).contains("s3cret");

        assertThat(roster(0, "app retire " + app + " --preview")).contains("Deletes item " + namespace + "/" + flags,
                "Deletes grant editor owner/" + app + " of user:eve", "Used by instance", "Used by token",
                "Remains: item " + namespace + "/" + app + "-batch").doesNotContain(app + "-api");
        roster(3, "app retire " + app);
        assertThat(items(admin())).isEqualTo(before);
        roster(0, "app retire " + app + " --confirm=" + app);

        assertThat(read(token).statusCode()).isEqualTo(401);
        assertThat(items(admin())).containsExactly(app + "-api", app + "-api-eu", app + "-batch");
        assertThat(admin().read("/grants").findValuesAsString("name")).containsExactly(app + "-api");
        assertThat(admin().in(namespace + "-shared").read("/grants").get("items")).isEmpty();
        assertThat(admin().read("/services").get("items")).isEmpty();
        assertThat(roster(1, "app retire " + app)).contains("already retired");

        assertThat(roster(0, "app undelete " + app)).doesNotContain("Not back");
        assertThat(items(admin())).isEqualTo(before);
        assertThat(admin().masked(app)).contains("password");
        assertThat(admin().read("/grants").findValuesAsString("name")).hasSize(3);
        assertThat(admin().in(namespace + "-shared").read("/grants").get("items")).hasSize(1);
        assertThat(admin().read("/services/" + app + "/definition").toString()).contains("team-a");
        assertThat(read(token).statusCode()).isEqualTo(401);
    }

    @Test
    void aNewUserOfTheSameNameInheritsNoGrant() {
        onboard(admin());
        String bob = user("bob", "none", false, "{'role': 'editor', 'kind': 'owner', 'name': '" + app + "'}").name;
        roster(0, "app retire " + app + " --confirm=" + app);
        admin().ok("DELETE", "/api/v1/users/" + bob, "");
        user("bob", "none", false);

        assertThat(roster(0, "app undelete " + app)).contains("another holder");
        assertThat(admin().read("/grants").toString()).doesNotContain(bob);
    }

    @Test
    void leavesReviewAndGitTheirSay() {
        User git = admin().in(namespace + "-git");
        onboard(admin());
        requireReview();
        git.ok("PUT", "/applications/" + app, "{}");
        try (GitHost host = new GitHost()) {
            String commit = host.commit(Map.of(app + ".yml", "a: 1", "stock.yml", "a: 1"));
            git.ok("PUT", "/git", "{'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D'}");
            git.ok("POST", "/git/fetch", "");

            assertThat(roster(0, "app retire " + app + " --all-environments --preview")).contains("needs review",
                    "remove " + app + ".yml");
            assertThat(roster(0, "app retire " + app + " --all-environments")).contains("change set 1 deletes it",
                    "remove " + app + ".yml from the Git repository").doesNotContain("Deleted item");
            roster(0, "app retire " + app);

            assertThat(host.head()).isEqualTo(commit);
            assertThat(List.of(admin(), git)).allSatisfy(where -> {
                assertThat(where.read("/applications").get("items")).isEmpty();
                assertThat(items(where)).contains(app);
            });
            assertThat(admin().read("/change-sets").get("items")).hasSize(1);
        } finally {
            git.call("DELETE", "/git", "");
        }
        assertThat(user("bob", "editor", false).act(1, "approve").statusCode()).isEqualTo(200);
        assertThat(admin().act(1, "publish").statusCode()).isEqualTo(200);
        assertThat(items(admin())).isEmpty();
        assertThat(roster(0, "app undelete " + app)).contains("change set 2 brings it back");
    }

    @Test
    void anAdminReachesOnlyTheirOwnEnvironments() {
        User other = admin().in(namespace + "-other");
        onboard(admin());
        onboard(other);
        other.ok("PUT", "/grants/application:" + namespace + ":" + app, "{'grants': [{'role': 'editor'}]}");
        User lena = user("lena", "none", false, "{'role': 'admin'}");
        other.ok("PUT", "/grants/user:" + lena.name, "{'grants': [{'role': 'reader'}]}");
        become(lena);

        roster(1, "app retire " + app + " --all-environments");
        assertThat(lena.status("POST", "/api/v1/applications/" + app + "/retire", "")).isEqualTo(400);
        assertThat(items(admin())).containsExactly(app);

        roster(0, "app retire " + app);
        assertThat(items(other)).containsExactly(app);
        assertThat(roster(0, "app undelete " + app)).contains("Not back: grant editor of application:");
    }

    @Test
    void leavesNothingAfterItsRestorableTime() {
        start(onboard(admin()));
        admin().ok("POST", "/secret-changes", "{'path': '" + app + "/db', 'fields': {'password': 'x'}}");
        assertThat(send(asAdmin("/api/v1/namespaces/" + namespace + "/config-metadata/" + app)
                .header("Content-Type", "application/octet-stream")
                .POST(HttpRequest.BodyPublishers.ofString("{\"properties\": [{\"name\": \"a\"}]}"))).statusCode())
                .isLessThan(300);
        admin().publish(app + "-batch", "yaml", "a: 1\n");
        roster(0, "app retire " + app + " --confirm=" + app);
        assertThat(keys()).anyMatch(key -> key.startsWith("config/own-secret/"));

        Retirements later = new Retirements(store, beans.getBean(Namespaces.class), beans.getBean(Deletions.class),
                beans.getBean(ConfigReleases.class), beans.getBean(ChangeSets.class),
                beans.getBean(MetadataSupply.class),
                InstantSource.offset(InstantSource.system(), Duration.ofDays(31)));
        AuditContext.outside(() -> {
            later.removeExpired();
            return true;
        });

        assertThat(keys()).filteredOn(key -> !key.contains("-batch")).as("those of a deleted item expire by themselves")
                .allMatch(key -> key.matches("config/(deleted|version|first)/.*"));
        roster(1, "app undelete " + app);
    }

    private List<String> keys() {
        return store.view().read(KeyRange.ALL, Integer.MAX_VALUE).keys().stream().map(stored -> stored.key().utf8())
                .filter(key -> key.matches(".*\\b" + namespace + "\\b.*\\b" + app + "\\b.*")).toList();
    }
}
