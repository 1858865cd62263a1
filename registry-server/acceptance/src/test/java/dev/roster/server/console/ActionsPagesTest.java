package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ActionsPagesTest extends ConsoleTest {
    private static final String ACTIONS = "/services/orders/actions";

    @BeforeEach
    void registerThree() {
        register("orders", "a", ",\"zone\":\"eu-1\"");
        register("orders", "b", ",\"zone\":\"eu-1\"");
        register("orders", "c", ",\"zone\":\"eu-2\"");
    }

    @Test
    void drainsAfterAPreviewAndTakesItBack() {
        signInAsAdmin();
        open(ACTIONS + "?do=drain&id=a");

        assertThat(browser.page().select("h1").text()).isEqualTo("Drain 1 instance of orders?");
        assertThat(browser.page().select(".verdict").text())
                .isEqualTo("The others take over: 2 of 3 would still receive traffic. Nothing has been changed yet.");
        assertThat(browser.rows("table")).containsExactly(
                java.util.List.of("a", "Up", "Draining by you", "33 % → 0 %"));
        assertThat(instance("a")).contains("\"status\":\"up\"");

        browser.press(browser.button("Drain 1 instance"), Map.of("reason", "slow disk"));

        assertThat(browser.page().select("h1").text()).isEqualTo("1 instance is draining");
        assertThat(browser.rows("table")).singleElement().satisfies(
                row -> assertThat(row).startsWith("a", "Draining by you: slow disk"));
        assertThat(instance("a")).contains("\"status\":\"draining\"", "\"reason\":\"slow disk\"");

        browser.click("Undo…");
        assertThat(browser.page().select(".verdict").text())
                .startsWith("More instances would receive traffic: 3 instead of 2.");
        browser.press(browser.button("Undo for 1 instance"), Map.of());

        assertThat(browser.notice()).isEqualTo("Manual status cleared for 1 instance: 1 receives traffic.");
        assertThat(instance("a")).contains("\"status\":\"up\"");
    }

    @Test
    void undoingADrainKeepsTheWeightAndUndoingAWeightKeepsTheDrain() {
        call("PUT", "/services/orders/instances/a/override", "{\"weight\":0.25}");
        call("PUT", "/services/orders/instances/b/override", "{\"status\":\"draining\"}");
        signInAsAdmin();

        open(ACTIONS + "?do=drain&id=a");
        browser.press(browser.button("Drain 1 instance"), Map.of());
        browser.click("Undo…");
        browser.press(browser.button("Undo for 1 instance"), Map.of());
        open(ACTIONS + "?do=weight&id=b");
        browser.press(browser.button("Change the weight of 1 instance"), Map.of());
        browser.click("Undo…");
        browser.press(browser.button("Undo for 1 instance"), Map.of());

        assertThat(instance("a")).contains("\"status\":\"up\"", "\"weight\":0.25");
        assertThat(instance("b")).contains("\"status\":\"draining\"").doesNotContain("\"weight\":0.5");
    }

    @Test
    void listsTheDrainOfAnInstanceThatHasGoneUntilItIsCleared() {
        call("PUT", "/services/orders/instances/a/override", "{\"status\":\"draining\",\"reason\":\"bad disk\"}");
        call("DELETE", "/services/orders/instances/a", "");
        signInAsAdmin();

        Awaitility.await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
            open("/services/orders");
            assertThat(browser.page().select("#remembered").text()).contains("a 127.0.0.1 Draining by admin: bad disk");
        });
        browser.press(browser.button("Clear"), Map.of());

        assertThat(browser.notice()).isEqualTo("The override of a is cleared.");
        register("orders", "a", "");
        assertThat(instance("a")).contains("\"status\":\"up\"");
    }

    @Test
    void judgesTheLoadOnTheOthersByTheTrafficThatMoves() {
        register("stock", "large", ",\"weight\":19");
        register("stock", "small", "");
        signInAsAdmin();

        open("/services/stock/actions?do=drain&id=small");
        assertThat(verdict()).startsWith("The others take over");
        open("/services/stock/actions?do=drain&id=large");
        assertThat(verdict()).startsWith("Load on the others would rise sharply");
    }

    @Test
    void saysWhatCallersWouldNotice() {
        call("PUT", "/services/orders/definition", "{\"protectionThreshold\":0.9}");
        call("PUT", "/services/orders/instances/a/override", "{\"status\":\"down\"}");
        signInAsAdmin();

        open(ACTIONS + "?do=take-out&id=c");
        assertThat(verdict()).startsWith("A zone would be left empty:")
                .contains("eu-2");
        open(ACTIONS + "?do=take-out&id=a&id=b&id=c");
        assertThat(verdict()).startsWith("Calls would fail:");
        assertThat(browser.button("Take 3 instances out of service").hasClass("danger")).isTrue();
    }

    @Test
    void changesAWeightWithoutBringingBackWhatIsDrained() {
        call("PUT", "/services/orders/instances/a/override", "{\"status\":\"draining\"}");
        signInAsAdmin();
        open(ACTIONS + "?do=weight&id=a&id=b");

        browser.press(browser.button("Change the weight of 2 instances"), Map.of("weight", "much", "reason", "try"));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#weight-error").text())
                .isEqualTo("Enter a number from 0 to 10,000, such as 0.5.");
        assertThat(browser.page().select("#weight").val()).isEqualTo("much");
        assertThat(browser.page().select("#reason").val()).isEqualTo("try");

        browser.press(browser.button("Preview"), Map.of("weight", "0.25"));
        assertThat(browser.page().select("table").text()).contains("weight 0.25");
        browser.press(browser.button("Change the weight of 2 instances"), Map.of());

        assertThat(browser.page().select("h1").text()).isEqualTo("2 instances have a new weight");
        assertThat(instance("a")).contains("\"status\":\"draining\"", "\"weight\":0.25");
    }

    @Test
    void offersAnotherWeightToAllChosenWhenOneChangesNothing() {
        call("PUT", "/services/orders/instances/a/override", "{\"weight\":0.5}");
        signInAsAdmin();
        open(ACTIONS + "?do=weight&id=a&weight=0.5");
        assertThat(verdict()).startsWith("Nothing would change");
        assertThat(browser.page().select("#weight")).hasSize(1);

        open(ACTIONS + "?do=weight&id=a&id=b&weight=0.5");
        browser.press(browser.button("Preview"), Map.of("weight", "2"));

        assertThat(browser.page().select("main button").eachText()).contains("Change the weight of 2 instances");
    }

    @Test
    void removesAllThatAFilterShows() {
        signInAsAdmin();
        open(ACTIONS + "?do=remove&all=on&q=&zone=eu-1&show=&version=");

        browser.press(browser.button("Remove 2 instances"), Map.of("reason", "sold"));

        assertThat(browser.notice()).isEqualTo("2 instances removed.");
        assertThat(send(here("/services/orders/instances/c")).statusCode()).isEqualTo(200);
        assertThat(send(here("/services/orders/instances/a")).statusCode()).isEqualTo(404);
    }

    @Test
    void showsWhoeverComesSecondWhatTheFirstDid() {
        user("actions-eve", "editor");
        signInAsAdmin();
        open(ACTIONS + "?do=drain&id=a&id=b");
        newBrowser().signIn("actions-eve");
        send(json(as(get("/api/v1/namespaces/" + namespace + "/services/orders/instances/a/override"), "actions-eve",
                "correct horse battery"), "PUT", "{\"weight\":0.1,\"reason\":\"canary\"}"));

        browser.press(browser.button("Drain 2 instances"), Map.of("reason", "mine"));

        assertThat(browser.status()).isEqualTo(409);
        assertThat(browser.page().select(".band").text())
                .startsWith("actions-eve changed these instances in the meantime:");
        assertThat(browser.page().select("#reason").val()).isEqualTo("mine");
        assertThat(instance("b")).contains("\"status\":\"up\"");
        browser.press(browser.button("Drain 2 instances"), Map.of());
        assertThat(instance("a")).contains("\"status\":\"draining\"", "\"weight\":0.1");
    }

    @Test
    void leadsOnWhoeverChoseNothingOrWhatHasGone() {
        signInAsAdmin();
        open(ACTIONS + "?do=drain");
        assertThat(browser.page().select("h1").text()).isEqualTo("No instances selected");
        open(ACTIONS + "?do=drain&id=a&id=left");
        assertThat(browser.page().select(".band").text()).isEqualTo("1 instance is no longer registered.");
        call("DELETE", "/services/orders/instances/a", "");
        browser.press(browser.button("Drain 1 instance"), Map.of());
        assertThat(browser.page().select("h1").text()).isEqualTo("Instances not found");
        assertThat(browser.link("Instances of orders").attr("href")).endsWith(namespace + "/services/orders");
        open("/services/nobody/actions?do=drain&id=a");
        assertThat(browser.link("Services")).isNotNull();
    }

    @Test
    void tellsReadersWhatTheyLack() {
        browser.signIn(user("actions-reader", "reader"));

        open(ACTIONS + "?do=drain&id=a");

        assertThat(browser.status()).isEqualTo(403);
    }

    private String verdict() {
        return browser.page().select(".verdict").text();
    }

    private String instance(String id) {
        return send(here("/services/orders/instances/" + id)).body();
    }
}
