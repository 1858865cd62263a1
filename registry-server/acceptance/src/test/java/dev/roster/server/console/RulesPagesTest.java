package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RulesPagesTest extends ChangesTest {
    @Test
    void asksForReviewAfterShowingWhatChanges() {
        publish("orders", "a: 1\n");
        signInAsAdmin().open("/console/namespaces?q=" + namespace);
        assertThat(browser.rows("#namespaces"))
                .contains(List.of(namespace, "No findings", "0", "0 of 0", "1", "Admin", "No review needed",
                        "Settings Copy…"));
        open("/rules");
        push("Change review policy…", Map.of("required", "true", "approvals", "2"));
        assertThat(shown(".question")).contains("Current Editors can publish without review.",
                "New Every change needs 2 approvals.");
        assertThat(stored("/publish-rules")).contains("\"reviewRequired\":false");

        push("Change review policy");

        assertThat(shown(".verdict")).isEqualTo("Every change needs 2 approvals.");
    }

    @Test
    void setsTheRolloutPolicyAfterAsking() {
        signInAsAdmin();
        open("/rules");
        push("Change policy…", Map.of("undo", "true", "requests", "200", "percentage", "10"));
        assertThat(shown(".question")).contains("Current Automatic undo is off.", "New Automatic undo is on.",
                "wait for 200 requests", "Default plan: 10% for 5");

        push("Change policy");

        assertThat(stored("/rollout-policy")).contains("\"automaticUndo\":true,\"minRequests\":200", "\"PT30M\"");
    }

    @Test
    void overwritesNoRulesThatWereSetMeanwhile() {
        signInAsAdmin();
        open("/rules?change=REVIEW&required=true&approvals=1");
        requireApprovals(3);

        push("Change review policy");

        assertThat(shown(".question")).contains("Current Every change needs 3 approvals.",
                "New Every change needs 1 approval.");
        push("Change review policy");
        assertThat(stored("/publish-rules")).contains("\"approvals\":1");
    }

    @Test
    void limitsTheHistoryAndKeepsWhatWasTyped() {
        signInAsAdmin();
        open("/rules");
        push("Change retention…", Map.of("versions", "1", "days", "30"));
        push("Change retention");
        assertThat(browser.status()).isEqualTo(400);

        push("Change retention…", Map.of("versions", "20"));
        push("Change retention");

        assertThat(shown("#history > p")).isEqualTo("Each item keeps its last 20 versions, for 30 days.");
    }

    @Test
    void rotatesKeys() {
        publish("db", "password: '{secret}first-word'\n");
        signInAsAdmin();
        open("/rules");
        browser.click("Rotate the data key…");
        push("Rotate the data key");
        assertThat(browser.rows("#keys table")).extracting(row -> row.get(1)).containsExactly("Active",
                "Decryption only");

        browser.click("Rotate the master key…");
        push("Rotate the master key");

        assertThat(browser.notice())
                .startsWith("Master key " + browser.rows("#keys table").getFirst().getLast() + " wraps all");
    }

    @Test
    void isOnlyReadByOthersThanAdmins() {
        requireApprovals(2);
        signInAsEditorOf("orders");
        browser.open("/console/namespaces");
        assertThat(browser.rows("#namespaces"))
                .containsExactly(List.of(namespace, "No findings", "No access", "No access", "0", "Partial access",
                        "2 approvals needed"));
        open("/rules?change=DATA_KEY");

        assertThat(shown("h2")).isEqualTo("Review History Rollouts");
        assertThat(offered()).isEmpty();
    }

    @Test
    void purgesFromTheSpacePageOnlyWhatThePreviewShowed() {
        publish("orders", "a: 1\n");
        for (int version = 1; version < 6; version++) {
            replace("/configs/orders", version, "{\"format\":\"yaml\",\"content\":\"a: x" + version + "\"}");
        }
        call("PUT", "/history-policy", "{\"maxVersions\":4}");
        signInAsAdmin().open("/console/cluster/space");
        assertThat(shown(".verdict")).startsWith("The store holds");
        open("/rules/purge");
        assertThat(shown("tbody")).startsWith("orders 1-2");
        replace("/history-policy", 1, "{\"maxVersions\":2}");

        push("Delete 2 versions");

        assertThat(browser.page().text()).contains("2 versions were deleted.");
        assertThat(shown("tbody")).startsWith("orders 3-4");
    }

    private void replace(String path, int seen, String body) {
        assertThat(send(json(here(path).header("If-Match", "\"" + seen + "\""), "PUT", body)).statusCode())
                .isEqualTo(200);
    }
}
