package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ItemPagesTest extends CatalogTest {

    @Test
    void tellsWhoRunsWhichVersionWithWhichError() {
        publish("orders", "maxRetries: 1\n");
        publishAfter(1, "orders", "maxRetries: 3\n");
        tryAfter(2, "maxRetries: 2");
        report("orders-0", 3, 3);
        report("orders-1", 2, 2);
        report("orders-2", 1, 1);
        report("orders-4", 2, 1);
        open("/configs/orders");

        assertThat(textOf(".verdict"))
                .isEqualTo("2 of 4 clients loaded the current or the gray version. 2 clients do not report whether"
                        + " it is in effect. orders-4 could not apply version 2. 1 has not loaded it yet.");
        assertThat(browser.rows("#clients[data-live] table")).extracting(row -> String.join("|", row.subList(0, 3)))
                .containsExactly(
                        "1 behind|2|orders-4 could not apply 2 max-retries: must be at most 2 orders-2",
                        "2 current|1|orders-1 Loaded", "3 gray|1|orders-0 Loaded");
        assertThat(textOf("#gray")).startsWith("Gray version 3 is loaded by 1 of 4 clients. None reports errors");
        assertThat(textsOf("#L1.wrong .note div")).containsExactly("a client reports: must be at most 2",
                "in the gray release, orders:1 with the value 2");

        browser.click("All 4 clients");
        browser.click("1 behind 2");
        assertThat(textsOf("main tbody th")).containsExactly("orders-4", "orders-2");
        filter("S-2");
        assertThat(textOf("main tbody")).startsWith("orders-2 orders 1 Has not fetched 2 yet");
    }

    @Test
    void neitherCountsNorOffersAVersionWhoseGrayReleaseWasAborted() {
        publish("orders", "a: 1\n");
        tryAfter(1, "a: 2");
        report("orders-0", 2, 2);
        change("POST", "/configs/orders/gray-releases/2/actions", 1, "{\"action\":\"abort\"}");
        open("/configs/orders");

        assertThat(textOf(".verdict")).startsWith("0 of 1 client");
        assertThat(browser.page().select("#gray, a[href$='rollback?to=2']")).isEmpty();
        open("/configs/orders/clients");
        assertThat(textOf("main tbody")).contains("Still uses the withdrawn version 2");
        open("/configs");
        assertThat(textOf("#items")).contains("0 of 1 Rolling out");
    }

    @Test
    void notesWhatTakesEffectWithTheProfilesOfClients() {
        publish("application", "a: 1\nb: 1\n");
        publish("orders", "a: 1\nb: 2\npool: 20\n");
        publish("orders-eu", "pool: 40\n");
        report("orders-1", 1, 1);
        open("/configs/orders");

        assertThat(textsOf(".note")).containsExactly("same as application:1", "overrides application:2",
                "overridden by orders-eu:1 with the value 40");
        assertThat(textsOf(".lines s")).containsExactly("pool: 20");
        open("/configs/orders?application=orders&profiles=default");
        assertThat(textOf("#L3 .note")).isEmpty();
    }

    @Test
    void opensWhateverAClientCallsItsApplication() {
        publish("orders", "a: 1\n");
        call("PUT", "/config-reports/odd", "{\"application\":\"..\",\"items\":[{\"name\":\"orders\"}]}");
        open("/configs/orders");

        assertThat(textOf("#clients tbody")).startsWith("None behind 1 odd");
    }

    @Test
    void showsNamesCommentsAndContentAsTheyAre() {
        String name = "n".repeat(128);
        String markup = "  a: <script>alert(1)</script></td></textarea>";
        String comment = "<b>" + "c".repeat(497);
        call("PUT", "/configs/" + name,
                "{\"format\":\"yaml\",\"content\":\"" + markup + "\",\"comment\":\"" + comment + "\"}");

        for (String page : List.of("/versions/1", "")) {
            open("/configs/" + name + page);
            assertThat(textOf("main")).contains(name, comment, "YAML", "admin");
            assertThat(browser.page().expectFirst("#L1 .text").wholeText()).isEqualTo(markup);
            assertThat(browser.page().select(".hash").attr("title")).hasSize(64);
        }
        browser.click("Edit");
        assertThat(browser.page().expectFirst("#content").wholeText()).contains(markup);
    }

    @Test
    void showsAMegabyteInPartsAndOffersTheWhole() {
        String content = "#\n".repeat(500_000);
        publish("large", content);
        open("/configs/large");
        assertThat(browser.page().select(".lines tr")).hasSize(2000);

        browser.submit("form.parts", Map.of("line", "499999"));
        assertThat(textOf("#L499999 .text")).isEqualTo("#");
        browser.click("Download");
        assertThat(browser.body()).isEqualTo(content);
        assertThat(browser.header("Content-Type")).isEqualToIgnoringCase("text/plain;charset=utf-8");
        assertThat(browser.header("Content-Disposition")).isEqualTo("attachment; filename=\"large.v1.yaml\"");
    }

    @Test
    void tellsADeletedItemFromOneThatNeverWas() {
        publish("orders", "a: 1\n");
        change("DELETE", "/configs/orders", 1, "");
        open("/configs/orders");
        assertThat(browser.status()).isEqualTo(404);
        assertThat(textOf("main h2")).isEqualTo("This item was deleted");

        open("/configs/nothing");
        assertThat(browser.status()).isEqualTo(404);
        browser.click("Create it");
        assertThat(browser.page().select("#name").val()).isEqualTo("nothing");
    }

    @Test
    void showsHistoryNewestFirst() {
        publish("orders", "a: 1\n");
        publishAfter(1, "orders", "a: 2\n");
        change("POST", "/configs/orders/rollback", 2, "{\"toVersion\":1,\"comment\":\"<i>too slow</i>\"}");
        open("/configs/orders/history");

        assertThat(browser.rows("#history"))
                .extracting(row -> String.join("|", row.get(2), row.get(3), row.get(5), row.get(6)))
                .containsExactly("3|Rolled back to version 1 Current|<i>too slow</i>|Undo What changed",
                        "2|Published||Undone by version 3 What changed Roll back…", "1|Published||Undo Roll back…");
    }

    @Test
    void comparesTheChosenVersionsByLineAndByProperty() {
        publish("orders", "a: 1\nb: 1\n");
        publishAfter(1, "orders", "a: 2\nb: 1\n");
        publishAfter(2, "orders", "a: 2\nb: 2\n");
        open("/configs/orders/history");
        browser.press(browser.button("Compare selected versions"), Map.of("from", "1"));

        assertThat(textsOf("ins")).containsExactly("a: 2", "b: 2");
        assertThat(textOf(".counts")).isEqualTo("2 lines added 2 lines removed");
        assertThat(browser.rows("#differences")).contains(List.of("b", "1 orders:2", "2 orders:2"));
        browser.click("Side by side");
        assertThat(browser.rows("table.diff")).containsExactly(List.of("1", "a: 1", "1", "a: 2"),
                List.of("2", "b: 1", "2", "b: 2"));
        browser.click("Swap sides");
        assertThat(textsOf("del")).containsExactly("a: 2", "b: 2");
    }

    @Test
    void saysThatAVersionDoesNotExist() {
        publish("orders", "a: 1\n");

        Map.of("&to=9", 404, "&to=x", 400, "", 400).forEach((to, status) -> {
            open("/configs/orders/compare?from=1" + to);
            assertThat(browser.status()).as(to).isEqualTo(status);
        });
    }
}
