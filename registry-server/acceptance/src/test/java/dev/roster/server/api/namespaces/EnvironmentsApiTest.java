package dev.roster.server.api.namespaces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.User;
import dev.roster.server.api.config.NamespaceTest;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Store;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** The life of an environment. What remains of one is judged by the bytes of the whole store. */
class EnvironmentsApiTest extends NamespaceTest {
    private static final String INSTANCE = "/services/orders/instances/orders-1";
    private static final String REGISTRATION = "{'host': '127.0.0.1', 'port': 1, 'ttl': 'PT10M'}";
    private static final List<String> LISTS = List.of("/namespaces", "/environments", "/overview",
            "/config-search?text=greeting", "/search?text=orders");

    /** No other name contains it. */
    private final String name = namespace + "-env";
    private final String path = "/api/v1/environments/" + name;

    @Autowired
    private Store store;

    private User here() {
        return admin().in(name);
    }

    /** Fills the environment with most kinds of data, and returns a token of its application. */
    private String furnish() {
        here().ok("PUT", "/applications/orders", "{'profiles': ['eu']}");
        here().ok("PUT", "/grants/application:" + name + ":orders",
                "{'grants': [{'role': 'reader', 'kind': 'items', 'name': 'database'}]}");
        here().ok("POST", "/secret-changes", "{'path': 'orders/db', 'fields': {'password': 'own-hunter22'}}");
        here().publish("orders", "yaml", "greeting: one");
        here().publish("orders", "yaml", "greeting: two\nkey: '{secret}hunter22'\ndb: '{roster}orders/db#password'\n");
        here().publish("database", "yaml", "pool: 5");
        here().publish("notes", "text", "{secret}hunter33{/secret}");
        here().publish("roster.flags.orders", "json", flags("ENABLED", "DISABLED"));
        here().createSet();
        here().ok("PUT", "/services/orders/definition", "{'owner': 'payments'}");
        here().ok("PUT", "/counters/visits", "{'value': 7}");
        here().ok("PUT", "/quota", "{'items': 50}");
        here().ok("PUT", "/publish-rules", "{'reviewRequired': true}");
        return here().ok("POST", "/applications/orders/tokens", "{'description': 'test', 'secrets': true}")
                .get("secret").asString();
    }

    private HttpResponse<String> readAs(String token, String in, String item) {
        return send(withToken(get("/api/v1/namespaces/" + in + "/configs/" + item), token));
    }

    /** Returns the keys that name the environment, or whose values do. Tokens of the tests' admin record where they were used. */
    private List<String> traces() {
        return store.view().read(KeyRange.ALL, Integer.MAX_VALUE).keys().stream()
                .filter(one -> (one.key().utf8() + one.value().utf8()).contains(name)).map(one -> one.key().utf8())
                .filter(key -> !key.startsWith("audit/") && !key.startsWith("security/use/")).toList();
    }

    @Test
    void aFirstWriteCreatesTheRecordAndAReadDoesNot() {
        here().call("GET", "/configs/orders", "");
        assertThat(here().status("PUT", "/configs/orders", "{" + document("yaml", "a: [") + "}")).isEqualTo(400);
        assertThat(admin().status("GET", path, "")).isEqualTo(404);

        here().ok("PUT", INSTANCE, REGISTRATION);
        here().ok("DELETE", INSTANCE, "");
        assertThat(admin().read(path).get("createdBy").asString()).isEqualTo("admin");
        assertThat(admin().read("/api/v1/namespaces").toString()).contains(name);
    }

    @Test
    void theNameOnlySuggestsProductionAndOnlyAGlobalAdminDecides() {
        admin().in(name + "-prod").publish("a", "text", "x");
        assertThat(admin().read(path + "-prod").get("production").asBoolean()).isTrue();
        assertThat(admin().status("PUT", path + "-prod", "{'ttl': 'P1D'}")).isEqualTo(400);
        assertThat(admin().call("DELETE", path + "-prod", "").body()).contains("confirmation-required", "production");
        assertThat(admin().ok("PUT", path + "-prod", "{'production': false}").get("production").asBoolean()).isFalse();
        assertThat(admin().ok("PUT", path + "-fix-prod", "{'ttl': 'P1D'}").get("production").asBoolean()).isFalse();

        String pipeline = admin().ok("POST", "/api/v1/tokens",
                "{'description': 'ci', 'pipeline': '" + name + "', 'grants': [{'namespace': '"
                        + name + "-*', 'grants': [{'role': 'admin'}]}]}")
                .get("secret").asString();
        assertThat(send(json(withToken(get("/api/v1/namespaces/" + name + "-live-search/configs/a"), pipeline), "PUT",
                "{\"format\": \"text\", \"content\": \"x\"}")).statusCode()).isEqualTo(201);
        assertThat(admin().read(path + "-live-search").get("production").asBoolean()).isFalse();

        User lena = user("lena", "none", false, "{'role': 'admin'}");
        String own = "/api/v1/environments/" + namespace;
        lena.ok("PUT", own, "{'order': 7}");
        assertThat(lena.status("PUT", own, "{'production': true}")).isEqualTo(403);
        assertThat(lena.status("PUT", own, "{'copiesMayTake': ['secrets']}")).as("she cannot read them").isEqualTo(403);
        admin().ok("PUT", own, "{'production': true}");
        assertThat(lena.status("DELETE", own + "?confirm=" + namespace, "")).isEqualTo(403);
        assertThat(lena.read("/api/v1/environments").get("items").findValuesAsString("order")).containsExactly("7");
    }

    @Test
    void aDeletedEnvironmentIsGoneEverywhereAndComesBackWithoutItsTokens() {
        String token = furnish();
        here().ok("PUT", INSTANCE, REGISTRATION);
        assertThat(readAs(token, name, "orders").body()).contains("own-hunter22");
        String before = here().read("/configs/orders/versions").get("items").toString();

        JsonNode preview = admin().ok("DELETE", path + "?preview=true", "");
        assertThat(preview.get("instances").toString()).contains("orders/orders-1");
        assertThat(preview.get("tokens")).hasSize(1);
        assertThat(preview.get("removes").toString()).contains("4 items", "1 application", "1 token");
        assertThat(admin().status("DELETE", path + "?confirm=other", "")).isEqualTo(409);
        assertThat(readAs(token, name, "orders").statusCode()).isEqualTo(200);
        admin().ok("DELETE", path + "?confirm=" + name, "");

        assertThat(readAs(token, name, "orders").statusCode()).isEqualTo(401);
        assertThat(here().call("PUT", INSTANCE, REGISTRATION).body()).contains("forbidden", "was deleted");
        assertThat(here().status("GET", "/configs/orders", "")).isEqualTo(403);
        assertThat(admin().call("POST", "/config-copies", "{'from': '" + name + "'}").body()).contains("was deleted");
        assertThat(LISTS)
                .allSatisfy(list -> assertThat(admin().read("/api/v1" + list).toString()).doesNotContain(name));
        assertThat(admin().read("/api/v1/environments?deleted=true").toString()).contains(name);
        assertThat(admin().status("PUT", path, "{}")).as("would end the time to undelete it").isEqualTo(409);

        admin().ok("POST", path + "/undelete", "");
        assertThat(here().read("/configs/orders/versions").get("items")).hasToString(before);
        assertThat(here().status("GET", INSTANCE, "")).isEqualTo(404);
        assertThat(readAs(token, name, "orders").statusCode()).isEqualTo(401);
        String next = here().ok("POST", "/applications/orders/tokens", "{'description': 'new', 'secrets': true}")
                .get("secret").asString();
        assertThat(readAs(next, name, "orders").body()).contains("own-hunter22");
        assertThat(readAs(next, name, "database").statusCode()).isEqualTo(200);
    }

    @Test
    void nothingRemainsOfAPurgedEnvironmentAndItsSuccessorInheritsNothing() {
        furnish();
        here().ok("PUT", INSTANCE, REGISTRATION);
        String reader = user("eve", "none", false).name;
        admin().ok("PUT", "/api/v1/users/" + reader, "{'role': 'none', 'secretNamespaces': ['" + name + "']}");
        here().ok("PUT", "/grants/user:" + reader, "{'grants': [{'role': 'reader'}]}");
        admin().ok("PUT", "/grants/application:" + name + ":orders", "{'grants': [{'role': 'reader'}]}");
        admin().in(name + "-2").publish("neighbour", "text", "x");

        admin().ok("DELETE", path + "?purge=true&confirm=" + name, "");

        assertThat(traces()).filteredOn(key -> !key.contains(name + "-2")).containsExactly("environments/" + name);
        assertThat(admin().in(name + "-2").content("neighbour")).isEqualTo("x");
        assertThat(here().status("PUT", INSTANCE, REGISTRATION)).isEqualTo(403);
        assertThat(admin().status("POST", path + "/undelete", "")).isEqualTo(404);
        assertThat(admin().status("PUT", path, "{}")).isEqualTo(201);
        here().publish("orders", "yaml", "key: '{secret}new'");
        assertThat(here().read("/configs/orders/versions").get("items")).hasSize(1);
    }

    @Test
    void aCopyTakesSecretsOnlyIfTheSourceAllowsIt() {
        furnish();
        User pipeline = user("pipeline", "none", false, "{'role': 'admin'}");
        here().ok("PUT", "/grants/user:" + pipeline.name, "{'grants': [{'role': 'reader'}]}");
        for (String target : List.of("-a", "-b")) {
            admin().in(name + target).ok("PUT", "/grants/user:" + pipeline.name, "{'grants': [{'role': 'admin'}]}");
        }
        String request = "{'from': '" + name + "', 'ttl': 'P1D', 'tokens': true}";
        assertThat(pipeline.status("POST", path + "-a/copy", request.replace("}", ", 'include': ['secrets']}")))
                .isEqualTo(403);

        JsonNode plain = pipeline.ok("POST", path + "-a/copy", request);
        assertThat(plain.get("leftOut").toString()).contains("key of item orders", "db of item orders", "item notes");
        assertThat(readAs(plain.at("/tokens/orders").asString(), name + "-a", "orders").body())
                .contains("greeting: two").doesNotContain("hunter");

        admin().ok("PUT", path, "{'copiesMayTake': ['secrets']}");
        JsonNode whole = pipeline.ok("POST", path + "-b/copy", request);
        String token = whole.at("/tokens/orders").asString();
        User copy = admin().in(name + "-b");
        assertThat(whole.get("items").asInt()).isEqualTo(4);
        assertThat(readAs(token, name + "-b", "orders").body()).contains("key: ", "own-hunter22");
        assertThat(readAs(token, name + "-b", "database").statusCode()).isEqualTo(200);
        assertThat(readAs(token, name, "orders").statusCode()).isEqualTo(403);
        assertThat(copy.content("roster.flags.orders")).isEqualTo(here().content("roster.flags.orders"));
        assertThat(copy.read("/publish-rules").get("reviewRequired").asBoolean()).isTrue();
        assertThat(copy.read("/quota").get("items").asInt()).isEqualTo(50);
        assertThat(copy.read("/services/orders/definition").toString()).contains("payments");

        send(json(asAdmin("/api/v1/namespaces/" + name + "/publish-rules").header("If-Match", "*"), "PUT",
                "{\"reviewRequired\": false}"));
        here().ok("POST", "/secret-changes", "{'path': 'orders/db', 'fields': {'password': 'rotated-hunter44'}}");
        JsonNode again = pipeline.ok("POST", path + "-b/copy", request.replace("P1D", "P2D"));
        assertThat(readAs(token, name + "-b", "orders").body()).contains("rotated-hunter44");
        assertThat(again.get("existed").asBoolean()).isTrue();
        assertThat(again.at("/environment/expiresAt").asString())
                .isGreaterThan(whole.at("/environment/expiresAt").asString());
        assertThat(readAs(token, name + "-b", "orders").statusCode()).isEqualTo(200);
        assertThat(admin().call("POST", path + "/copy", "{'from': '" + name + "-b'}").body()).contains("is not empty");
    }

    @Test
    void aPreviewDeletesItselfAlthoughItIsInUse() {
        furnish();
        String token = admin().ok("POST", path + "-pr/copy", "{'from': '" + name + "', 'ttl': 'P1D', 'tokens': true}")
                .at("/tokens/orders").asString();
        User preview = admin().in(name + "-pr");
        preview.ok("PUT", INSTANCE, REGISTRATION);
        here().ok("PUT", INSTANCE, REGISTRATION);
        assertThat(admin().status("PUT", path, "{'ttl': 'PT1S'}")).as("a first expiry is a deletion").isEqualTo(409);

        admin().ok("PUT", path + "-pr", "{'ttl': 'PT0.1S'}");

        await().atMost(PATIENCE).until(() -> readAs(token, name + "-pr", "orders").statusCode() == 401);
        assertThat(preview.status("PUT", INSTANCE, REGISTRATION)).isEqualTo(403);
        assertThat(admin().status("POST", path + "-pr/copy", "{'from': '" + name + "', 'ttl': 'P1D'}")).isEqualTo(201);
    }
}
