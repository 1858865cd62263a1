package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The console for a user who may read secrets. */
class SecretsRightPagesTest extends ChangesTest {
    private static final String SECRET = "planted-4411k";

    private String holder;

    @BeforeEach
    void publishASecret() {
        publish("orders", "pool: 20\nkey: '{secret}" + SECRET + "-old'\n");
        send(json(here("/configs/orders").header("If-Match", "*"), "PUT",
                "{\"format\":\"yaml\",\"content\":\"pool: 30\\nkey: '{secret}" + SECRET + "'\\n\"}"));
        holder = user(namespace + "-holder", "editor");
        send(json(asAdmin("/api/v1/users/" + holder), "PUT", "{\"secretNamespaces\":[\"" + namespace + "\"]}"));
    }

    @Test
    void offersToCopyASecretUntilTheRightIsWithdrawn() {
        String compare = "/compare?application=orders&to=" + namespace + "-prod";
        browser.signIn(holder);
        open(compare);
        assertThat(browser.page().select("[name=property]").eachAttr("value")).contains("key");

        send(json(asAdmin("/api/v1/users/" + holder), "PUT", "{\"secrets\":false}"));
        open(compare);
        assertThat(browser.page().select("[name=property]").eachAttr("value")).containsExactly("pool");
    }

    @Test
    void anAdminGivesTheRightToAGroup() {
        String member = user(namespace + "-member", "editor");
        send(json(asAdmin("/api/v1/groups/" + namespace), "PUT", "{\"members\":[\"" + member + "\"]}"));
        signInAsAdmin().open("/console/groups/" + namespace);
        push("Change secret access", Map.of("secrets", "SOME", "namespaces", "No Name!"));
        assertThat(browser.page().select("#namespaces-error").text()).contains("1 to 63 lower-case letters");
        assertThat(browser.page().select("#members").val()).isEqualTo(member);

        push("Change secret access", Map.of("secrets", "SOME", "namespaces", namespace));
        push("Save group", Map.of("role", "READER"));
        assertThat(browser.page().select("#namespaces").val()).isEqualTo(namespace);

        browser = newBrowser().signIn(member);
        open("/compare?application=orders&to=" + namespace + "-prod");
        assertThat(browser.page().select("[name=property]").eachAttr("value")).contains("key");
    }

    @Test
    void noPageOfTheNamespaceShowsASecret() {
        browser.signIn(holder);
        String root = "/console/ns/" + namespace;
        var pages = new ArrayList<>(List.of(root + "/compare?application=orders&to=" + namespace + "-prod", root));
        for (int next = 0; next < Math.min(pages.size(), 150); next++) {
            browser.open(pages.get(next));
            assertThat(browser.body()).as(pages.get(next)).doesNotContain(SECRET);
            browser.page().select("a[href^=" + root + "/]").eachAttr("href").stream()
                    .map(link -> link.replaceFirst("#.*", "")).filter(link -> !link.contains("lang="))
                    .distinct().filter(link -> !pages.contains(link)).toList().forEach(pages::add);
        }
        assertThat(pages).anyMatch(page -> page.endsWith("/edit")).anyMatch(page -> page.contains("/versions/1"))
                .anyMatch(page -> page.contains("effective"));
    }

    @Test
    void theApiExplorerMasksSecretsUnlessTheUserAsksForThem() {
        browser.signIn(holder);

        assertThat(explore("getConfig", Map.of())).contains("{cipher}***").doesNotContain(SECRET);
        assertThat(explore("rollBackConfig", Map.of("header.If-Match", "*", "body", "{\"toVersion\": 1}")))
                .contains("{cipher}***").doesNotContain(SECRET);
        assertThat(explore("getConfig", Map.of("query.secrets", "plain"))).contains(SECRET);
    }

    private String explore(String operation, Map<String, String> values) {
        Map<String, String> form = new HashMap<>(values);
        form.putAll(Map.of("path.namespace", namespace, "path.item", "orders"));
        browser.open("/console/api/" + operation);
        return browser.press(browser.button("Send request"), form).select("#response").text();
    }
}
