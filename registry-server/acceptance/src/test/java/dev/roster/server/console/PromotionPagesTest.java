package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.fixture.git.GitHost;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Promotion from Compare, and the marks that keep properties out of it. */
class PromotionPagesTest extends ChangesTest {
    private String target;

    @BeforeEach
    void publishBothSides() {
        String source = namespace;
        target = source + "-prod";
        namespace = target;
        publish("orders", "pool: 10\nurl: prod\nold: 1\n");
        requireApprovals(1);
        namespace = source;
        publish("orders", "pool: 20\nurl: test\nkey: '{secret}hunter2'\n");
        signInAs("editor");
        open("/compare?application=orders&to=" + target);
    }

    @Test
    void createsAChangeSetInReviewFromThePreview() {
        assertThat(shown("#differences")).contains("Removes the property",
                "you may not read the secrets of " + namespace);
        assertThat(browser.page().select("[name=property]").eachAttr("value")).containsExactly("old", "pool", "url");
        push("Preview copy");
        assertThat(shown(".notice")).isEqualTo("Select at least one property or item.");

        push("Preview copy", Map.of("property", "pool"));
        assertThat(shown(".diff ins")).isEqualTo("pool: 20");
        browser.click("Change the selection");
        assertThat(browser.page().select("[name=property][checked]").eachAttr("value")).containsExactly("pool");
        push("Preview copy");
        push("Request review");

        assertThat(browser.location()).endsWith("/ns/" + target + "/changes/1");
        assertThat(shown("h1")).isEqualTo("Copy orders from " + namespace + " #1");
        assertThat(audited("config.create-change-set", target)).contains("promoted from " + namespace + ": pool");
        assertThat(audited("config.create-change-set", namespace)).contains("\"from\":\"" + namespace + "\"");
    }

    @Test
    void pushesABranchIfTheTargetFollowsGit() {
        String source = namespace;
        namespace = target + "-git";
        try (GitHost host = new GitHost()) {
            String head = host.commit(Map.of("orders.yml", "pool: 10\n"));
            call("PUT", "/git", "{\"url\":\"" + host.httpUrl() + "\",\"pollInterval\":\"P1D\"}");
            change("POST", "/git/fetch", 0, "");
            namespace = source;
            open("/compare?application=orders&to=" + target + "-git");
            push("Preview copy", Map.of("property", "pool"));
            push("Push branch", Map.of("branch", "larger-pool"));

            assertThat(shown(".notice")).contains("Pushed the branch larger-pool. Open a pull request into main.");
            assertThat(host.head()).isEqualTo(head);
            assertThat(host.read("larger-pool", "orders.yml")).isEqualTo("pool: 20\n");
        } finally {
            namespace = target + "-git";
            change("DELETE", "/git", 0, "");
        }
    }

    @Test
    void promotesAllThatTheFilterShows() {
        browser.click("Different value 2");
        push("Preview all 2 properties");
        push("Request review");

        namespace = target;
        assertThat(stored("/change-sets/1/drafts/orders")).contains("pool: 20\\nurl: test\\nold: 1\\n");
    }

    @Test
    void showsTheNewStateAndKeepsTheSelectionWhenASideHasChanged() {
        push("Preview copy", Map.of("property", "pool"));
        change("PUT", "/configs/orders", 1, "{'format':'yaml','content':'pool: 99'}");

        push("Request review");

        assertThat(browser.status()).isEqualTo(409);
        assertThat(shown(".refusal")).contains("one side changed", namespace + "/orders was changed by admin");
        assertThat(shown("tr:has([checked])")).contains("pool 99");
        assertThat(audited("config.promote", namespace)).contains("\"outcome\":\"conflict\"");
    }

    @Test
    void keepsMarkedPropertiesOutOfTheListAndOfWholeItems() {
        push("Mark as specific: url", Map.of("property", "pool"));
        assertThat(shown(".verdict")).contains("3 properties differ.", "1 is environment-specific.");
        assertThat(shown("#differences th")).doesNotContain("url");
        assertThat(shown("tr:has([checked]) th")).isEqualTo("pool");
        assertThat(audited("config.mark-environment-specific", target)).contains("properties of " + target + "/orders");

        open("/compare?to=" + target);
        push("Preview copy", Map.of("item", "orders"));
        assertThat(shown(".diff ins")).isEqualTo("pool: 20");
        assertThat(shown(".promoted li")).isEqualTo("url Not copied: it is environment-specific. "
                + "key Left out: secrets and their logins are copied only if you select them. Set it in " + target
                + " if it is needed there.");

        open("/compare?application=orders&show=specific&to=" + target);
        push("Remove mark: url");
        assertThat(shown(".verdict")).startsWith("4 properties differ.");
    }

    @Test
    void offersReadersNoAction() {
        signInAs("reader");
        open("/compare?application=orders&to=" + target);

        assertThat(browser.page().select("form.promotion").select("button, [type=checkbox]")).isEmpty();
        assertThat(shown(".card-note")).contains("you need the editor role in " + target);
    }

    /** Entries are listed only once they are linked into the chain. */
    private String audited(String action, String in) {
        return await().atMost(PATIENCE)
                .until(() -> read(send(asAdmin("/api/v1/audit?action=" + action + "&namespace=" + in)),
                        JsonNode.class).path("items"), items -> !items.isEmpty())
                .toString();
    }
}
