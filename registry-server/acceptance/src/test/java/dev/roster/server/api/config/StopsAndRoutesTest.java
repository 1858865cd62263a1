package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.User;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Lineage;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Every kind of stop against every route that brings old data back, through the API of a whole server. */
@Timeout(120)
class StopsAndRoutesTest extends NamespaceTest {
    private static final String FLAGS = "roster.flags.orders";
    private static final String ROUTING = "roster.routing.orders";
    private static final String CANARY = "/services/orders/canary";
    private static final List<String> ITEMS = List.of(FLAGS, ROUTING, "orders");
    private static final Map<String, String> OLD = Map.of(FLAGS, flags("ENABLED", "ENABLED").replace('\'', '"'),
            ROUTING,
            "{\"canary\": {\"version\": \"2\", \"steps\": [5, 50], \"interval\": \"1h\"}}", "orders",
            "{\"banner\": \"old\"}");

    private final String source = namespace + "-source";
    private final Map<String, Long> versions = new HashMap<>();

    @AutoClose
    private final GitHost host = new GitHost();

    @Autowired
    private Store store;

    private enum Route {
        ROLLBACK, UNDO, BLIND_PUBLICATION, IMPORT, COPY, PROMOTION, GIT, SCHEDULE, MANIFEST, RESTORE, TWO_RESTORES
    }

    @AfterEach
    void leaveTheServerAsItWas() {
        admin().call("DELETE", "/git", "");
        admin().call("DELETE", "/services/orders/instances/a", "");
        // The other tests of this server expect numbers that begin with 1.
        Outcome.await(AuditContext
                .outside(() -> store.commit(Txn.of(new DeleteKeys(RestoreMark.KEY), new DeleteKeys(Lineage.KEY)))));
    }

    @ParameterizedTest
    @EnumSource
    void whatWasStoppedStaysStopped(Route route) throws Exception {
        byte[] tooOld = backup(route == Route.TWO_RESTORES);
        admin().ok("PUT", "/services/orders/instances/a", "{'host': '127.0.0.1', 'port': 1, 'ttl': 'PT10M'}");
        ITEMS.forEach(item -> versions.put(item, admin().publish(item, "json", OLD.get(item))));
        ITEMS.forEach(item -> admin().in(source).publish(item, "json", OLD.get(item)));
        admin().publish("database", "properties", "pool=1\npassword={secret}revoked\n");
        await().until(() -> admin().status("GET", CANARY, "") == 200);
        Instant before = Instant.now();
        long gray = admin().startGray("orders", "json", "{'banner': 'gray'}");
        long withdrawn = scheduled("billing", "{'a': 1}", Duration.ofHours(1));
        long enabling = route == Route.SCHEDULE ? draft(FLAGS, OLD.get(FLAGS)) : 0;
        User leaver = user("leaver", "reader", false);
        User blocked = user("blocked", "admin", false);
        User revoked = user("revoked", "reader", false);
        User reader = user("reader", "reader", true);
        byte[] backup = backup(route.compareTo(Route.RESTORE) >= 0);

        admin().ok("PUT", "/flag-sets/orders/flags/a/state", "{'enabled': false}");
        admin().ok("POST", "/configs/orders/gray-releases/" + gray + "/actions", "{'action': 'abort'}");
        admin().ok("POST", CANARY + "/actions", "{'action': 'roll_back', 'version': '2'}");
        assertThat(admin().act(withdrawn, "abandon").statusCode()).isEqualTo(200);
        admin().ok("DELETE", "/api/v1/users/" + leaver.name, "");
        admin().ok("PUT", "/api/v1/users/" + blocked.name, "{'role': 'none'}");
        admin().ok("PUT", "/api/v1/blocks/" + blocked.name, "{}");
        admin().ok("DELETE", "/api/v1/tokens/" + revoked.read("/api/v1/tokens").at("/items/0/id").asString(), "");
        admin().publish("database", "properties", "pool=2\npassword={secret}current\n");
        admin().publish(FLAGS, "json", flags("DISABLED", "DISABLED").replace("true", "false"));
        admin().publish(ROUTING, "json", "{'rules': []}");
        admin().publish("orders", "json", "{'banner': 'new'}");
        await().until(() -> admin().status("GET", CANARY, "") == 404);

        assertThat(admin().read("/configs/" + FLAGS + "/versions/" + versions.get(FLAGS) + "?restored=true")
                .get("content").asString()).as("what a new instance falls back on").contains("DISABLED");
        take(route, before, enabling, tooOld, backup);

        assertThat(admin().content("orders")).as("the route has worked").contains("old");
        assertThat(evaluated("a")).as("the flag").isEqualTo("DISABLED");
        assertThat(admin().read("/configs/orders/gray-releases/" + gray).get("status").asString()).isEqualTo("aborted");
        await().until(() -> admin().status("GET", CANARY, "") == 200);
        assertThat(admin().read(CANARY).get("phase").asString()).isEqualTo("rolled_back");
        assertThat(admin().read("/change-sets/" + withdrawn).get("status").asString()).isEqualTo("abandoned");
        assertThat(List.of(leaver, blocked, revoked))
                .allSatisfy(user -> assertThat(user.status("GET", "/configs/orders", "")).isIn(401, 403));
        if (route.compareTo(Route.UNDO) <= 0) {
            assertThat(reader.content("database")).isEqualTo("pool=1\npassword=current\n");
        }
        await().untilAsserted(
                () -> assertThat(admin().read("/api/v1/audit?action=user.delete&target=" + leaver.name).get("items"))
                        .hasSize(1));
        assertThat(admin().read("/activity?topics=deployments").findValuesAsString("by"))
                .as("who rolled the canary back").contains("admin");
    }

    private void take(Route route, Instant before, long enabling, byte[] tooOld, byte[] backup) throws Exception {
        switch (route) {
            case ROLLBACK -> {
                versions.put("database", 1L);
                versions.forEach((item, version) -> admin().ok("POST", "/configs/" + item + "/rollback",
                        "{'toVersion': " + version + "}"));
            }
            case UNDO -> admin().ok("POST", "/config-undos", "{'at': '" + before + "'}");
            case BLIND_PUBLICATION -> ITEMS.forEach(
                    item -> admin().ok("PUT", "/configs/" + item, "{" + document("json", OLD.get(item)) + "}"));
            case IMPORT ->
                upload("/namespaces/" + namespace + "/config-imports?conflict=new_version", "application/octet-stream",
                        download("/namespaces/" + source + "/config-export"));
            case COPY -> admin().ok("POST", "/config-copies", "{'from': '" + source + "', 'conflict': 'new_version'}");
            case PROMOTION -> {
                JsonNode promoted = admin().ok("POST", "/config-promotions",
                        "{'from': '" + source + "', 'revision': " + store.view().revision().value()
                                + ", 'title': 'Again', 'items': ['" + String.join("', '", ITEMS) + "']}");
                assertThat(admin().act(promoted.at("/changeSet/id").asLong(), "publish").statusCode()).isEqualTo(200);
            }
            case SCHEDULE -> {
                schedule(enabling, Duration.ofSeconds(1));
                scheduled("orders", OLD.get("orders"), Duration.ofSeconds(1));
                long last = scheduled(ROUTING, OLD.get(ROUTING), Duration.ofSeconds(2));
                await().until(() -> admin().read("/change-sets/" + last).get("status").asString().equals("published"));
            }
            case GIT ->
                fetch(() -> admin().ok("PUT", "/git", "{'url': '" + host.httpUrl() + "', 'pollInterval': 'P1D'}"));
            case MANIFEST -> fetch(() -> admin().ok("POST", "/api/v1/manifests",
                    "{'set': '" + namespace + "', 'files': {'a.yaml': 'namespaces: {" + namespace
                            + ": {services: {orders: {owner: shop}}, git: {url: " + host.httpUrl() + "}}}'}}"));
            case RESTORE, TWO_RESTORES -> {
                for (byte[] file : route == Route.RESTORE ? List.of(backup) : List.of(tooOld, backup)) {
                    upload("/cluster/restore?confirm=replace-everything", "application/octet-stream", file);
                }
            }
        }
    }

    /** Connects a repository with the old files, drops the flags, and brings them back with an edit that says nothing about the stopped one. */
    private void fetch(Runnable connect) {
        String commit = host.commit(ITEMS.stream()
                .collect(Collectors.toMap(item -> item + (item.equals("orders") ? ".yml" : ".json"), OLD::get)));
        connect.run();
        admin().ok("POST", "/git/fetch?confirm=" + commit, "");
        host.commit(Map.of(FLAGS + ".json", "{\"flags\": {}}"));
        admin().ok("POST", "/git/fetch", "");
        host.commit(Map.of(FLAGS + ".json", OLD.get(FLAGS).replace("true", "false")));
        assertThat(admin().ok("POST", "/git/fetch", "").has("failure")).isFalse();
    }

    private long draft(String item, String content) {
        long set = admin().createSet();
        admin().draft(set, item, "json", content);
        return set;
    }

    private long scheduled(String item, String content, Duration ahead) {
        long set = draft(item, content);
        schedule(set, ahead);
        return set;
    }

    private void schedule(long set, Duration ahead) {
        admin().ok("POST", "/change-sets/" + set + "/actions",
                "{'action': 'schedule', 'publishAt': '" + Instant.now().plus(ahead) + "'}");
    }

    private byte[] backup(boolean needed) throws Exception {
        return needed ? download("/cluster/backup") : new byte[0];
    }

    private byte[] download(String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<byte[]> response = client.send(withToken(get("/api/v1" + path), adminToken()).build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            assertThat(response.statusCode()).isEqualTo(200);
            return response.body();
        }
    }

    private void upload(String path, String type, byte[] file) {
        HttpResponse<String> response = send(withToken(get("/api/v1" + path), adminToken()).header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofByteArray(file)));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
}
