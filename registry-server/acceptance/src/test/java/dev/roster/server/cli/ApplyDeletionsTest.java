package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code apply} deletes only with a confirmation. NS in a text stands for the test's namespace. */
class ApplyDeletionsTest extends CommandTest {
    private static final String SHOP = "namespaces: {NS: {publishRules: {reviewRequired: true}, applications: {orders: {}}}}";

    @Test
    void aSecondRepositoryWithTheSameSetChangesNothing() throws IOException {
        apply(0, SHOP, "");
        String token = usedToken();
        String second = "namespaces: {NS-pay: {applications: {billing: {}}}}";

        assertThat(apply(0, second, " --prune --preview"))
                .contains("needs --confirm=NS, because the files mention nothing");
        assertThat(apply(3, second, " --prune --wait=60")).contains("recently used token", "add --confirm=NS");

        assertThat(admin().read("/publish-rules").get("reviewRequired").asBoolean()).isTrue();
        assertThat(status(token)).isEqualTo(200);
        assertThat(admin().read("/api/v1/namespaces").toString()).as("not even what it declares")
                .doesNotContain(namespace + "-pay");
    }

    @ParameterizedTest
    @ValueSource(strings = {" --prune", " --strict"})
    void anApplicationWithAUsedTokenWaitsForItsName(String option) throws IOException {
        if (option.equals(" --prune")) {
            apply(0, SHOP, "");
        } else {
            admin().ok("PUT", "/applications/orders", "{}");
        }
        String token = usedToken();

        assertThat(apply(3, "namespaces: {NS: }", option + " --confirm=NS --confirm=orders"))
                .contains("add --confirm=NS/orders");
        assertThat(status(token)).isEqualTo(200);

        apply(0, "namespaces: {NS: }", option + " --confirm=NS/orders");
        assertThat(status(token)).isEqualTo(401);
    }

    @Test
    void anApplicationWithRunningInstancesWaitsAndAnUnusedOneDoesNot() throws IOException {
        apply(0, "namespaces: {NS: {applications: {orders: , unused: }}}", "");
        admin().ok("POST", "/applications/unused/tokens", "{'description': 'never used'}");
        register("orders-1");

        assertThat(apply(3, "namespaces: {NS: }", " --prune")).contains("1 running instance", "orders-1")
                .doesNotContain("unused");
        assertThat(apply(0, "namespaces: {NS: {applications: {orders: }}}", " --prune"))
                .contains("delete application NS/unused");
    }

    @Test
    void onlyANamespaceThatTheSetCreatedIsDeletedAndComesBackWhole() throws IOException {
        User byHand = admin().in(namespace + "-hand");
        byHand.publish("orders", "yaml", "a: 1");
        apply(0, SHOP.replace("namespaces: {", "namespaces: {NS-hand: {order: 7}, "), " --adopt");
        String token = usedToken();

        assertThat(apply(3, "namespaces: {}", " --prune")).contains("recently used token").doesNotContain("NS-hand");
        assertThat(apply(0, "namespaces: {}", " --prune --confirm=NS")).contains("delete namespace NS\n", "1 change");

        assertThat(byHand.content("orders")).isEqualTo("a: 1");
        assertThat(status(token)).isEqualTo(401);
        assertThat(apply(1, SHOP, "")).contains("deleted");
        admin().ok("POST", "/api/v1/environments/" + namespace + "/undelete", "");
        apply(0, SHOP, " --check --prune");
    }

    @Test
    void aNamespaceWithTheObjectsOfAnotherSetStays() throws IOException {
        apply(0, "namespaces: {NS: }", "");
        apply(0, SHOP, " --set=NS-other");

        assertThat(apply(1, "namespaces: {}", " --prune --confirm=NS")).contains("objects of the set 'NS-other'");
    }

    @Test
    void settingsAreExportedAndAnOmittedOneStays() throws IOException {
        apply(0, "namespaces: {NS: {order: 7, production: true, copiesMayTake: [secrets, secret_stores]}}", "");

        apply(0, "namespaces: {NS: }", " --check");

        String exported = roster(0, "export --namespace=" + namespace);
        assertThat(exported).contains("order: 7", "production: true", "- secret_stores");
        apply(0, exported, " --check");
        assertThat(apply(1, "namespaces: {NS: {expiresAt: " + Instant.now().plusSeconds(3600) + "}}", ""))
                .contains("a.yaml:1:", "production environment");
        assertThat(apply(1, "namespaces: {NS: {expiresAt: tomorrow}}", "")).contains("a time such as");
    }

    @Test
    void aFirstExpiryIsTheDecisionToDelete() throws IOException {
        register("orders-1");
        String expiring = "namespaces: {NS: {expiresAt: " + Instant.now().plusSeconds(3600) + ", quota: {items: 5}}}";

        assertThat(apply(3, expiring, "")).contains("orders-1", "stays until").doesNotContain("Deleting");
        apply(0, expiring, " --confirm=NS");

        apply(0, expiring, " --check");
        apply(0, roster(0, "export --namespace=" + namespace), " --check");
        apply(0, "namespaces: {NS: {expiresAt: never}}", "");
        assertThat(admin().read("/api/v1/environments/" + namespace).has("expiresAt")).isFalse();
    }

    private String usedToken() {
        String token = admin().ok("POST", "/applications/orders/tokens", "{'description': 'in use'}").get("secret")
                .asString();
        assertThat(status(token)).isEqualTo(200);
        return token;
    }

    private int status(String token) {
        return send(withToken(get("/api/v1/identity"), token)).statusCode();
    }

    private String apply(int code, String manifest, String options) throws IOException {
        write("a.yaml", manifest.replace("NS", namespace));
        return roster(code, ("apply ./a.yaml --set=NS" + options).replace("NS", namespace)).replace(namespace, "NS");
    }
}
