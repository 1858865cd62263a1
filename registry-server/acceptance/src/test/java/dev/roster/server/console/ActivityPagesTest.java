package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.logging.LogLevelSupport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The timeline, findings about failing requests, and undo. The test reports requests as a starter would. */
class ActivityPagesTest extends ChangesTest {
    private static final String OWNER = "{\"role\":\"editor\",\"kind\":\"owner\",\"name\":\"orders\"}";

    @BeforeEach
    void createOrders() {
        publish("orders", "max-items: 10\ntext: a");
        register("orders", "1", "");
    }

    private void edit(String item, long base, String yaml) {
        change("PUT", "/configs/" + item, base, "{'format': 'yaml', 'content': '" + yaml.replace("\n", "\\n") + "'}");
    }

    private void report(int version, int errors) {
        call("POST", "/services/orders/request-reports", """
                {"instance": "1", "items": {"%1$s/orders": %2$d}, "changed": ["%1$s/orders"], "period": "PT1S", "errors": %3$d,
                 "latencies": [500]}""".formatted(namespace, version, errors));
    }

    private void awaitText(String path, String text) {
        await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(300)).untilAsserted(() -> {
            open(path);
            assertThat(browser.page().text()).contains(text);
        });
    }

    private void callInventory() {
        register("inventory", "1", "");
        publish("inventory", "stock: 5");
        call("POST", "/services/orders/call-reports",
                "{\"calls\": [{\"service\": \"inventory\", \"latencies\": [5]}]}");
        report(1, 0);
        awaitText("/apps/orders", "0% errors");
    }

    private void follow(String selector) {
        browser.open(browser.page().expectFirst(selector).attr("href"));
    }

    @Test
    void aUserOnCallUndoesTheCauseAndKeepsLaterChanges() {
        browser.signIn(userWith("{\"role\":\"editor\",\"kind\":\"on_call\"}"));
        callInventory();
        edit("orders", 1, "max-items: 0\ntext: a");
        edit("orders", 2, "max-items: 0\ntext: b");
        requireApprovals(1);
        report(2, 500);
        awaitText("", "Errors rose from 0 to 100% after max-items changed from 10 to 0.");

        browser.open("/console");
        assertThat(shown("#applications tbody tr:first-child")).isEqualTo("orders Requests fail 100% errors");
        assertThat(browser.open("/console/namespaces").select("main .status.down").text()).contains("1 finding");
        browser.open("/console");
        follow(".failure .button");
        push("Undo now", Map.of("reason", " "));
        assertThat(browser.status()).isEqualTo(400);
        push("Undo now", Map.of("reason", "Checkout is down"));

        assertThat(stored("/configs/orders")).contains("max-items: 10\\ntext: b");
        assertThat(shown(".failure")).contains("That change has been undone.").doesNotContain("Undo");
        assertThat(browser.notice()).contains("Error rates take up to half a minute");
        open("/apps/orders");
        assertThat(shown(".band")).contains("1 emergency publication");
        assertThat(browser.page().select("#requests .mark")).isNotEmpty();
    }

    @Test
    void errorsThatBeganInAGrayReleaseOfferTheUndoOfItsPromotion() {
        signInAsAdmin();
        call("PUT", "/rollout-policy", "{\"defaultSteps\": [{\"percentage\": 10, \"bake\": \"PT1H\"}]}");
        edit("orders", 1, "max-items: 0\ntext: a");
        report(2, 100);
        awaitText("", "orders fails with the gray release of version 2");
        String number = send(here("/configs/orders/gray-releases/2")).headers().firstValue("ETag").orElseThrow();
        change("POST", "/configs/orders/gray-releases/2/actions", Long.parseLong(number.replaceAll("\\D", "")),
                "{'action':'promote'}");

        awaitText("", "after max-items changed from 10 to 0.");
        follow(".failure .button");
        push("Undo now");

        assertThat(stored("/configs/orders")).contains("max-items: 10");
    }

    @Test
    void anUndoThatKeptALoginIsNotOfferedAgain() {
        signInAsAdmin();
        edit("orders", 1, "user: new\npassword: \\'{secret}b\\'\nmax-items: 0\ntext: a");
        report(2, 100);
        awaitText("", "20% of requests fail");
        assertThat(shown(".failure")).containsSubsequence("max-items", "user");

        call("POST", "/config-undos", "{\"versions\": {\"orders\": [2]}, \"conflicts\": \"keep\"}");

        open("");
        assertThat(shown(".failure")).contains("has been undone", "secrets").doesNotContain("Undo");
    }

    @Test
    void changesThatCannotBeToldApartAreUndoneTogether() {
        signInAsAdmin();
        callInventory();
        call("POST", "/config-changes",
                """
                {"changes": [{"name": "orders", "expectedVersion": 1, "action": "publish", "format": "yaml", "content": "max-items: 0"},
                  {"name": "application", "action": "publish", "format": "yaml", "content": "stock: 6"}]}""");
        call("POST", "/services/orders/request-reports",
                """
                {"instance": "1", "items": {"%1$s/orders": 2, "%1$s/application": 1}, "period": "PT1S", "errors": 500, "latencies": [500]}"""
                        .formatted(namespace));
        awaitText("/apps/orders", "after 2 changes that came together.");
        assertThat(shown(".failure")).contains("covers the last 15 seconds", "since its failures began");
        follow(".failure .button");
        push("Undo now");
        assertThat(shown(".failure")).contains("Those changes have been undone.");

        assertThat(stored("/configs/orders") + stored("/configs/application")).contains("max-items: 10",
                "config-not-found");
    }

    @Test
    void aDependencysChangeIsNamedOnlyToItsReadersAndNoOtherTakesTheBlame() {
        signInAsAdmin();
        callInventory();
        edit("inventory", 1, "stock: 0");
        failCalls("{\"calls\": [{\"service\": \"inventory\", \"errors\": 500, \"latencies\": [500]}]}");
        awaitText("/apps/orders",
                "because its calls to inventory fail. The failures of inventory began after stock changed from 5 to 0.");

        browser = newBrowser().signIn(userWith(OWNER));
        open("/apps/orders");
        assertThat(browser.page().html())
                .contains("its calls to inventory fail", "You may not read what has caused that")
                .doesNotContain("stock");
    }

    private void failCalls(String report) {
        call("POST", "/services/orders/call-reports", report);
        report(1, 500);
    }

    @Test
    void aMaintenanceIsNamedInsteadOfTheChangeBeforeIt() {
        signInAsAdmin();
        callInventory();
        edit("orders", 1, "max-items: 10\ntext: b");
        String host = read(send(here("/services/inventory/instances/1")), JsonNode.class).path("host").asString();
        call("DELETE", "/services/orders/instances/1", "");
        call("PUT", "/maintenance/" + host, "{}");
        call("PUT", "/services/orders/instances/1", "{\"host\": \"127.0.0.77\", \"port\": 80}");
        call("POST", "/services/orders/call-reports", "{\"calls\": [], \"withoutInstance\": {\"inventory\": 500}}");
        report(2, 500);

        awaitText("", "because its calls to inventory fail. inventory lost its last instance at");
        assertThat(shown(".failure")).contains("into maintenance", "End the maintenance").doesNotContain("Undo");
        assertThat(browser.page().text()).contains("1 thing needs attention");
    }

    @Test
    void anUndoWarnsBeforeItBringsBackAValueThatWasUndoneOrRejected() {
        signInAsAdmin();
        edit("orders", 1, "max-items: 0\ntext: a");
        call("POST", "/config-undos", "{\"versions\": {\"orders\": [2]}}");
        open("/undo?item=orders&version=3");
        assertThat(shown(".band")).contains("This brings back max-items of version 2, which was undone.");

        edit("orders", 3, "max-items: ten\ntext: a");
        call("PUT", "/config-reports/1",
                """
                {"application": "orders", "items": [{"name": "orders", "fetchedVersion": 4, "appliedVersion": 3, "errors": [{"message": "no number"}]}]}""");
        edit("orders", 4, "max-items: 12\ntext: a");

        awaitText("/undo?item=orders&version=5", "This brings back max-items of version 4, which clients rejected.");
    }

    @Test
    void anEditorUnderReviewGetsAChangeSetAndAStalePreviewChangesNothing() {
        edit("orders", 1, "max-items: <i>\ntext: a");
        browser.signIn(userWith(OWNER));
        open("/apps/orders/activity");
        assertThat(shown(".detail")).isEqualTo("max-items changed from 10 to <i>");
        follow(".timeline .button");
        edit("orders", 2, "max-items: 7\ntext: a");
        requireApprovals(1);
        push("Undo now");
        assertThat(browser.status()).isEqualTo(409);
        assertThat(shown(".band")).contains("max-items was changed again later");

        follow(".band a");
        push("Request review");
        assertThat(shown(".notice")).contains("Nothing is undone yet");
        assertThat(stored("/configs/orders")).contains("max-items: 7");
    }

    @Test
    void pagesLoseAndRepeatNothingOfOneTransaction() {
        List<String> names = IntStream.range(0, 40).mapToObj(i -> "part" + i).toList();
        call("POST", "/config-changes",
                names.stream()
                        .map(name -> "{\"name\": \"" + name
                                + "\", \"action\": \"publish\", \"format\": \"yaml\", \"content\": \"a: 1\"}")
                        .collect(Collectors.joining(",", "{\"changes\": [", "]}")));
        signInAsAdmin();
        open("/activity?topic=configuration&q=PART");
        List<String> listed = new ArrayList<>(browser.page().select(".timeline p > a").eachText());
        follow("a[rel=next]");
        listed.addAll(browser.page().select(".timeline p > a").eachText());

        assertThat(listed).containsExactlyInAnyOrderElementsOf(names);
        assertThat(browser.page().select("a[rel=next]")).isEmpty();
    }

    @Test
    void listsDeploymentsLogLevelsAndSharedItemsButNoSecret() {
        String deployed = ",\"version\":\"2.0\",\"metadata\":{\"" + LogLevelSupport.METADATA + "\":\"enabled\"}";
        register("orders", "2", deployed);
        register("orders", "3", deployed);
        call("POST", "/services/orders/instances/2/log-levels", "{\"logger\": \"shop\", \"level\": \"DEBUG\"}");
        publish("application", "password: hunter2");
        edit("application", 1, "password: \\'{secret}hunter3\\'");
        publish("payments", "a: 1");
        signInAsAdmin();

        open("/apps/orders/activity");
        assertThat(shown(".timeline"))
                .containsSubsequence("application was published as version 2 Shared", "password changed",
                        "had logger shop set to DEBUG")
                .doesNotContain("hunter2", "hunter3", "payments");
        open("/apps/orders/activity?topic=deployments");
        assertThat(shown(".timeline p")).isEqualTo("orders started an instance of version 2.0");
    }

    @Test
    void thePreviewNamesTheRolloutThatAnUndoAborts() {
        edit("orders", 1, "max-items: 0\ntext: a");
        call("PUT", "/rollout-policy", "{\"defaultSteps\": [{\"percentage\": 10, \"bake\": \"PT1H\"}]}");
        edit("orders", 2, "max-items: 0\ntext: b");
        signInAsAdmin();
        open("/undo?item=orders&version=2");
        assertThat(shown(".band")).contains("aborts the rollout of version 3 of orders, which admin started");
    }

    @Test
    void restoringToATimeSaysWhatItDeletesAndLeavesOtherServicesAlone() {
        register("orders-api", "1", "");
        publish("orders-api", "a: 1");
        signInAsAdmin();
        open("/undo?from=orders&at=2020-01-01T00:00");
        assertThat(shown(".card-head")).isEqualTo("orders Will be deleted");
        push("Undo now");
        assertThat(send(here("/configs/orders")).statusCode()).isEqualTo(404);
    }

    @Test
    void theUndoOfARestoreOffersAllOfItsItems() {
        publish("orders-eu", "a: 1");
        call("POST", "/config-undos", "{\"at\": \"2020-01-01T00:00:00Z\"}");
        signInAsAdmin();
        open("/undo?item=orders&version=2");
        assertThat(shown("#companions")).contains("only part of a change", "orders-eu");
        follow("#companions a");
        push("Undo now");
        assertThat(stored("/configs/orders") + stored("/configs/orders-eu")).contains("max-items: 10", "a: 1");
    }

    @ParameterizedTest
    @CsvSource({"topics, weather", "since, yesterday", "until, 1", "limit, 101", "before, x", "application, a!"})
    void aBadParameterIsNamed(String name, String value) {
        assertThat(stored("/activity?" + name + "=" + value)).contains("invalid-argument",
                "\"field\":\"" + name + "\"");
    }
}
