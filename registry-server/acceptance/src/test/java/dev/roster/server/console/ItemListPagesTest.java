package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ItemListPagesTest extends CatalogTest {
    private static final String NAMES = "#items th[scope=row]";

    @Test
    void tellsHowToPublishTheFirstItem() {
        open("/configs");

        assertThat(textOf("main pre")).contains("\"content\":\"greeting: Hello\\n\"");
        browser.click("Create “application”");
        assertThat(browser.page().select("#name").val()).isEqualTo("application");
    }

    @Test
    void beginsWithWhatCouldNotBeApplied() {
        publish("application", "a: 1\n");
        publish("orders-eu", "a: 1\n");
        publish("orders", "max-retries: 3\n");
        report("orders-4", 1, 0);
        open("/configs");

        assertThat(textOf(".verdict")).isEqualTo("1 of 3 items has a client that could not apply it.");
        assertThat(textsOf(NAMES)).containsExactly("orders", "application", "orders-eu");
        assertThat(textsOf("#items .group")).containsExactly("Need attention 1", "Others 2");
        assertThat(textOf("#items")).contains("orders 1 0 of 1 1 with errors max-retries: must be at most 2", "admin");
        browser.click("Need attention 1");
        assertThat(textsOf(NAMES)).containsExactly("orders");
        filter("PLIC");
        assertThat(textOf(".empty")).contains("Nothing matches", "Search all environments");
        browser.click("All 1");
        assertThat(textsOf(NAMES)).containsExactly("application");
    }

    @Test
    void keepsTheFilterFromPageToPage() {
        IntStream.rangeClosed(100, 200).forEach(number -> publish("item" + number, ""));
        publish("other", "");
        open("/configs?q=item&order=name");
        assertThat(textsOf(NAMES)).hasSize(100);

        browser.click("Next page");
        assertThat(textsOf(NAMES)).containsExactly("item200");
        open("/configs?q=item&order=name&offset=900");
        assertThat(textsOf(NAMES)).containsExactly("item200");
    }

    @Test
    void findsDeletedItems() {
        publish("orders", "a: 1\n");
        publish("vouchers", "a: 1\n");
        change("DELETE", "/configs/vouchers", 1, "");
        open("/configs");
        browser.click("Deleted");

        assertThat(textsOf("main tbody th")).containsExactly("vouchers");
        browser.click("vouchers");
        assertThat(textOf(".verdict")).isEqualTo("The item is deleted.");
        assertThat(browser.link("Restore…").attr("href")).endsWith("/configs/vouchers/undelete");
    }

    @Test
    void namesTheChangeSetsThatHaveADraft() {
        publish("orders", "a: 1\n");
        call("POST", "/change-sets", "{\"title\":\"Higher limits\"}");
        change("PUT", "/change-sets/1/drafts/orders", 1,
                "{\"action\":\"publish\",\"baseVersion\":1,\"format\":\"yaml\",\"content\":\"a: 2\"}");
        open("/configs");
        assertThat(browser.link("1 Higher limits").attr("href")).endsWith("/changes/1");

        browser.click("orders");
        assertThat(textOf("#change-sets")).isEqualTo("1 change set has a draft of this item: 1 Higher limits open");
        change("POST", "/change-sets/1/actions", 2, "{\"action\":\"abandon\"}");
        open("/configs/orders");
        assertThat(textOf("#change-sets")).isEmpty();
    }

    @Test
    void offersReadersNothingThatChanges() {
        publish("orders", "a: 1\n");
        publishAfter(1, "orders", "a: 2\n");
        becomeReader();

        for (String page : List.of("", "/orders", "/orders/history", "/orders/versions/1", "/orders/schema",
                "/orders/metadata")) {
            open("/configs" + page);
            assertThat(browser.status()).as(page).isEqualTo(200);
            assertThat(browser.page().select("main form[method=post], main a[href~=/(editor|delete|rollback|details)]"))
                    .as(page).isEmpty();
        }
    }

    @Test
    void showsOnlyWhatWasGranted() {
        publish("application", "a: hidden\n");
        publish("orders", "a: 1\n");
        browser = newBrowser().signIn(userWith("{\"role\":\"editor\",\"kind\":\"items\",\"name\":\"orders\"}"));
        open("/configs");
        assertThat(textsOf(NAMES)).containsExactly("orders");

        browser.click("orders");
        assertThat(textOf(".lines")).isEqualTo("1 a: 1");
        assertThat(textsOf("main a")).contains("Edit").doesNotContain("Effective configuration");
        open("/effective?application=orders");
        assertThat(browser.notice()).startsWith("orders also uses items that you may not read");
        assertThat(textsOf(NAMES)).containsExactly("orders");
        assertThat(textOf("main")).doesNotContain("hidden");
    }
}
