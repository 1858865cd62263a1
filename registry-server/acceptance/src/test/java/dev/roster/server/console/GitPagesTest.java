package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.fixture.git.GitHost;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GitPagesTest extends ChangesTest {
    private final GitHost host = new GitHost();

    @AfterEach
    void stop() {
        send(here("/git").DELETE());
        host.close();
    }

    private void follow(String edits) {
        host.commit(Map.of("orders.yml", "a: 1\n"));
        signInAsAdmin();
        open("/git");
        browser.click("Connect a repository");
        push("Save and fetch", Map.of("url", host.httpUrl(), "edits", edits, "webhookSecret", "sixteen characters"));
        push("Fetch now");
    }

    @Test
    void asksBeforeItemsAreLostAndShowsTheCommitInTheirHistory() {
        publish("own", "a: 0\n");
        follow("REFUSE");
        assertThat(shown("#failure")).contains("own is deleted");

        push("Publish this commit");

        assertThat(shown(".verdict")).isEqualTo("Up to date with main.");
        open("/configs/orders/history");
        assertThat(shown("main")).contains("orders-team (git)", "Tune the shop (commit " + host.head() + ")");
    }

    @Test
    void advisesAReferenceInsteadOfEncryptingAPlainPassword() {
        follow("COMMIT");
        host.commit(Map.of("orders.yml", "password: hunter2\n"));
        push("Fetch now");

        open("/plain-passwords");

        assertThat(shown("main")).contains("orders", "{roster}", "Git history").doesNotContain("hunter2");
        assertThat(browser.page().select("#encrypt")).isEmpty();
    }

    @Test
    void theOverviewListsTheRepositoryWhileItsHeadIsNotPublished() {
        publish("own", "a: 0\n");
        publish("second", "a: 0\n");
        follow("REFUSE");
        open("");
        assertThat(shown("main")).contains("1 thing needs attention", "An admin must confirm a commit.", "and 1 more");

        browser.click("View repository");
        push("Publish this commit");
        open("");
        assertThat(shown("h1")).isEqualTo("Nothing needs attention");

        host.commit(Map.of("orders.yml", "b: c: d"));
        open("/git");
        push("Fetch now");
        open("");
        assertThat(shown("main")).contains("1 thing needs attention", "changes that could not be published",
                "orders.yml");
    }

    @Test
    void tellsReadersWhyACommitWasRefused() {
        follow("REFUSE");
        String good = host.head();
        host.commit(Map.of("application.yml", "a: 1\nb: c: d\n"));
        push("Fetch now");

        signInAs("reader");
        open("/git");

        assertThat(shown("#failure")).contains(host.head().substring(0, 12), "application.yml Line 2, column 5:");
        assertThat(shown("#commit")).contains(good.substring(0, 12));
        assertThat(shown("main")).doesNotContain("Fetch now", "Settings", "Stop syncing");
    }

    @Test
    void showsAPartlyPublishedCommitUntilTheBrokenFileIsExcluded() {
        follow("REFUSE");
        host.commit(Map.of("orders.yml", "a: 2", "stale.yml", "b: c: d"));
        push("Fetch now");
        assertThat(shown(".verdict")).isEqualTo("The latest commit was published in part.");

        browser.click("Settings");
        push("Save and fetch", Map.of("exclude", "stale.yml, *.md"));
        push("Fetch now");

        assertThat(shown(".verdict")).isEqualTo("Up to date with main.");
        assertThat(shown("#source")).contains("stale.yml, *.md");
    }

    @Test
    void keepsWhatWasTypedButNoSecret() {
        follow("REFUSE");
        browser.click("Settings");

        push("Save and fetch", Map.of("branch", "no branch", "password", "the-token"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().html()).contains("value=\"no branch\"", "Enter the secrets again")
                .doesNotContain("the-token");

        push("Save and fetch", Map.of("branch", "main"));
        assertThat(shown("#source")).contains("/git/webhook");
    }

    @Test
    void theEditorOnlyChecksUntilTheFollowingIsStopped() {
        follow("REFUSE");
        open("/editor?item=orders");
        push("Check and compare", Map.of("content", "a: 2\n"));
        assertThat(shown("#git")).contains(host.httpUrl(), "must commit it there");
        assertThat(browser.page().select("#go button")).isEmpty();

        open("/git?stop=true");
        push("Stop syncing");

        assertThat(shown(".empty")).contains("is not synced with a repository");
    }

    @Test
    void theEditorPushesACommit() {
        follow("COMMIT");
        open("/editor?item=orders");
        push("Check and compare", Map.of("content", "a: 2\n"));
        assertThat(shown("#git")).contains("pushes a commit");

        push("Publish 1 changed line");

        assertThat(host.read("orders.yml")).isEqualTo("a: 2\n");
    }

    @Test
    void theFlagFormPushesACommit() {
        follow("COMMIT");
        open("/flags/new?set=orders");
        push("Review change…", Map.of("key", "cart", "percent", "10"));

        push("Publish");

        assertThat(shown(".sentence")).isEqualTo("On for 10 % of users");
        assertThat(host.read("roster.flags.orders.json")).contains("fractional");
    }

    @Test
    void theFlagFormOffersTheTextToCommit() {
        follow("REFUSE");
        open("/flags/new?set=orders");

        push("Review change…", Map.of("key", "cart", "percent", "10"));

        assertThat(shown("main")).contains("On for 10 % of users", "must commit it there", "Text to commit");
        assertThat(browser.page().select("#go button")).isEmpty();
    }

    @Test
    void anUndoThatTheRepositoryDoesNotTakeLeadsToTheCommitAndTheWayOut() {
        follow("REFUSE");
        host.commit(Map.of("orders.yml", "a: 2\n"));
        push("Fetch now");

        open("/undo?item=orders&version=2");
        assertThat(shown("#git")).contains("Revert the commit");
        browser.click("Show the commit");
        assertThat(shown("main")).contains(host.head());

        open("/undo?item=orders&version=2");
        browser.click("Stop syncing");
        push("Stop syncing");
        open("/undo?item=orders&version=2");
        push("Undo now");
        assertThat(stored("/configs/orders")).contains("a: 1");
    }
}
