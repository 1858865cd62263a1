package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Undo stands beside a change wherever that is shown, and returns there. */
class UndoLinksPagesTest extends ChangesTest {

    private static final String LINK = "main a[href*='/undo?item=orders&version=2']";

    @BeforeEach
    void publishThreeVersions() {
        publish("orders", "max-items: 10\ntext: a");
        change("PUT", "/configs/orders", 1, "{'format': 'yaml', 'content': 'max-items: 0\\ntext: a'}");
        change("PUT", "/configs/orders", 2, "{'format': 'yaml', 'content': 'max-items: 0\\ntext: b'}");
        signInAs("editor");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/configs/orders", "/configs/orders/history", "/configs/orders/versions/2",
            "/configs/orders/compare?from=1&to=2", "/configs/orders/properties/history?property=max-items",
            "/activity?property=max-items&when=hour"})
    void undoesOneChangeAndReturns(String page) {
        open(page);
        browser.open(browser.page().expectFirst(LINK).attr("href"));
        assertThat(browser.link("Back").attr("href")).endsWith(page);
        push("Undo now");

        assertThat(browser.page().location()).endsWith(page);
        assertThat(browser.notice()).isEqualTo("The undo is published.");
        assertThat(stored("/configs/orders")).contains("max-items: 10\\ntext: b");
        if (!page.contains("/compare")) {
            assertThat(shown("main")).contains("Undone");
            assertThat(browser.page().select(LINK)).isEmpty();
        }

        signInAs("reader");
        open(page);
        assertThat(browser.page().select("main a[href*='/undo']")).isEmpty();
    }

    @Test
    void aComparisonUndoesAllThatItShows() {
        open("/configs/orders/compare?from=1&to=3");
        browser.click("Undo");
        push("Undo now");

        assertThat(stored("/configs/orders")).contains("max-items: 10\\ntext: a");
    }

    @Test
    void undoesAChangeInTheHistoryOfAFlag() {
        publish("roster.flags.orders", "flags: {beta: {state: DISABLED, defaultVariant: x, variants: {x: true}}}");
        call("PUT", "/flag-sets/orders/flags/beta/state", "{\"enabled\": true}");

        open("/configs/roster.flags.orders/history");
        browser.open(browser.page().expectFirst("#history a[href*=undo]").attr("href"));
        push("Undo now");

        assertThat(browser.page().location()).endsWith("/configs/roster.flags.orders/history");
        assertThat(stored("/configs/roster.flags.orders")).contains("DISABLED");
    }

    @Test
    void undoesAPublishedChangeSet() {
        call("POST", "/change-sets", "{\"title\":\"Raise\"}");
        change("PUT", "/change-sets/1/drafts/orders", 1,
                "{'action': 'publish', 'baseVersion': 3, 'format': 'yaml', 'content': 'max-items: 9'}");
        change("POST", "/change-sets/1/actions", 2, "{'action': 'publish'}");

        open("/changes/1");
        browser.click("Undo");
        push("Undo now");

        assertThat(browser.page().location()).endsWith("/changes/1");
        assertThat(stored("/configs/orders")).contains("max-items: 0");
        assertThat(shown(".undone")).contains("The change of orders was undone by ", "with version 5");
        assertThat(browser.page().select("main a[href*='/undo']")).isEmpty();
    }

    @Test
    void offersToUndoEachItemOfAChangeSetAlone() {
        call("POST", "/change-sets", """
                {"title": "Both", "changes": [
                  {"name": "orders", "expectedVersion": 3, "action": "publish", "format": "yaml", "content": "max-items: 9"},
                  {"name": "limits", "action": "publish", "format": "yaml", "content": "size: 6"}]}""");
        change("POST", "/change-sets/1/actions", 1, "{'action': 'publish'}");
        open("/undo?changeSet=1&item=limits&version=1");
        assertThat(shown(".band")).contains("Undo only limits");

        browser.click("Undo only orders");
        push("Undo now");

        open("/changes/1");
        assertThat(shown(".undone")).contains("orders").doesNotContain("limits");
        assertThat(browser.page().select("main a[href*='/undo']")).hasSize(1);
    }

    @Test
    void returnsToNoOtherSite() {
        open("/undo?item=orders&version=2&returnTo=//elsewhere.invalid/console");

        assertThat(browser.link("Back").attr("href")).endsWith(namespace + "/activity");
    }

    @Test
    void previewsThatDeleteAnItemNameItsDependents() {
        call("PUT", "/config-reports/pod-1", """
                {"application": "orders", "items": [{"name": "orders", "fetchedVersion": 3, "appliedVersion": 3}]}""");
        String source = namespace + "-staging";
        create(source);
        browser.open("/console/ns/" + source + "/compare?to=" + namespace);
        push("Preview copy", Map.of("item", "orders"));
        assertThat(shown("#dependents")).contains("1 running instance depends on it", "pod-1");

        open("/undo?at=2020-01-01T00:00");
        assertThat(shown("#dependents")).contains("1 running instance depends on it", "pod-1");
        push("Undo now", Map.of("confirmDeletion", browser.page().expectFirst("#dependents input").val()));
        assertThat(send(here("/configs/orders")).statusCode()).isEqualTo(404);
    }
}
