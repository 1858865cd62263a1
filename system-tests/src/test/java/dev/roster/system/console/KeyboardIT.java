package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.roster.system.console.CompanyConsole.PRODUCTION;
import static dev.roster.system.console.CompanyConsole.STAGING;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The console without a pointer: shortcuts, rows, and the hits that appear below the search field. */
@ResourceLock(CompanyConsole.LOCK)
@Tag("long")
class KeyboardIT {
    @RegisterExtension
    static final CompanyConsole company = new CompanyConsole();

    private final ConsoleBrowser console = company.visit("orders-lead", PRODUCTION, true);
    private final Page page = console.page();

    @Test
    void goesFromTheOverviewToThePreviewOfADrain() {
        keys("g", "s");
        page.waitForURL(PRODUCTION + "/services");
        keys("j", "j", "j", "j", "k", "Enter");
        page.waitForURL(PRODUCTION + "/services/orders");
        keys("j", "x", "j", "x");
        assertThat(console.field("Select orders-10")).isChecked();
        tabTo(console.button("Drain…"));
        keys("Enter");

        assertThat(console.button("Drain 2 instances")).isVisible();
    }

    @Test
    void goesFromTheHomePageToTheUndoOfAChange() {
        keys("g", "b");
        page.waitForURL("**/console");
        keys("f");
        page.keyboard().type("catalog\n");
        page.waitForURL("**q=catalog");
        page.waitForLoadState();
        keys("f");
        tabTo(ConsoleBrowser.link(page.locator("#applications"), "catalog"));
        keys("Enter");
        page.waitForURL("**/apps/catalog");
        tabTo(page.getByLabel("Undo version 2 of catalog"));
        keys("Enter");
        page.waitForURL("**/undo?**");
        tabTo(console.button("Request review"));
    }

    @Test
    void goesThroughTheTreeOfKeysAndLeavesATypedValueAlone() {
        console.open(PRODUCTION + "/keys?key=/maintenance-banner");
        page.locator("#content").fill("back at noon");
        page.locator(".tree a").first().focus();

        keys("ArrowDown", "ArrowRight");
        assertThat(console.row("checkout/")).isVisible();
        keys("ArrowDown", "ArrowLeft", "ArrowLeft");

        assertThat(console.row("checkout/")).hasCount(0);
        assertThat(page.locator("#content")).hasValue("back at noon");
    }

    @Test
    void changesAValueInTheTableAndReachesPublishingThroughTheEditor() {
        console.open(STAGING + "/configs/load-test/properties");

        tabTo(console.button("Edit spring.data.redis.host"));
        keys("Enter");
        awaitFocus(page.locator("#value"));
        page.keyboard().type("redis-9\n");
        awaitFocus(console.button("Edit spring.data.redis.host"));
        keys("Control+Enter");

        assertThat(console.code()).containsText("host: redis-9");
        tabTo(console.button("Publish 1 changed line"));
    }

    @Test
    void selectsAPropertyAndPreviewsItsPromotion() {
        console.open(STAGING + "/compare?application=orders&to=production");

        tabTo(console.row("logging.level.root").getByRole(AriaRole.CHECKBOX));
        keys("Space", "Enter");

        assertThat(page.locator(".diff ins")).hasText("root: info");
        tabTo(console.button("Request review"));
    }

    @Test
    void filtersAListAndTakesNoShortcutsWhileOneTypes() {
        console.open(PRODUCTION + "/services");

        keys("f");
        page.keyboard().type("g-export\n");

        assertThat(console.row("accounts-api")).hasCount(0);
        assertThat(console.row("billing-export")).isVisible();
        assertThat(console.row("catalog-export")).isVisible();
    }

    @Test
    void showsHitsWhileOneTypesAndOpensTheChosenOne() {
        Locator hits = page.getByRole(AriaRole.LISTBOX).getByRole(AriaRole.OPTION);
        keys("/");
        page.keyboard().insertText("POOL-size");
        assertThat(hits.first()).containsText("maximum-pool-size");
        keys("Escape");
        assertThat(hits).hasCount(0);

        keys("/");
        page.keyboard().insertText("l-RELAY");
        assertThat(hits.first()).containsText("mail-relay");
        keys("ArrowDown", "Enter");

        assertThat(page).hasURL(PRODUCTION + "/services/mail-relay");
    }

    @Test
    void takesNoShortcutsOnceTheyAreSwitchedOff() {
        console.open("/console/account");
        console.press("Shortcuts are on");
        console.open(PRODUCTION + "/services");

        keys("j", "f", "/", "Tab");

        assertThat(page.getByText("Skip to content")).isFocused();
    }

    private void keys(String... keys) {
        for (String key : keys) {
            page.keyboard().press(key);
        }
    }

    /** Also waits for the scripts of the page that has the target. */
    private void awaitFocus(Locator target) {
        assertThat(target).isFocused();
        page.waitForLoadState();
    }

    private void tabTo(Locator target) {
        for (int tabs = 0; tabs < 50 && target.and(page.locator(":focus")).count() == 0; tabs++) {
            keys("Tab");
        }
        assertThat(target).isFocused();
    }
}
