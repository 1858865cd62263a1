package dev.roster.system.starter;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import dev.roster.client.ApiCall;
import dev.roster.system.console.Chromium;
import dev.roster.system.console.ConsoleBrowser;
import dev.roster.test.RosterServerExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Promotion through review in a real browser, with an application running in the target namespace. */
@Tag("long")
class PromotionIT {
    private static final String PASSWORD = "correct horse battery";
    private static final String STAGING = """
            basket:
              max-items: 50
              currencies: [EUR, CHF]
              express: true
              database: staging-db
              api-key: "{secret}staging-key"
            """;
    private static final String PRODUCTION = """
            # Owned by the checkout team
            basket:
              max-items: 20 # per customer
              currencies: [EUR]
              database: production-db
              api-key: "{secret}production-key"
              legacy: true
            """;

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    private int clicks;
    private int keys;

    @Test
    void promotesThreeOfSixDifferencesThroughReview(@TempDir Path directory) throws Exception {
        publish("staging", STAGING);
        publish("production", PRODUCTION);
        put("/namespaces/production/publish-rules", Map.of("reviewRequired", true, "approvals", 1));
        List.of("author", "reviewer")
                .forEach(user -> put("/users/" + user, Map.of("role", "editor", "password", PASSWORD)));
        try (Application basket = new Application(ROSTER, "production", "basket", BootLine.BOOT_4_2, directory)
                .issueToken("--secrets").start();
                Chromium chromium = new Chromium();
                ConsoleBrowser author = chromium.window(ROSTER.address(), true);
                ConsoleBrowser reviewer = chromium.window(ROSTER.address(), true)) {
            String before = basket.get("/observed");
            assertThat(before).isEqualTo(
                    "{api-key=production-key, currencies.0=EUR, database=production-db, legacy=true, max-items=20}");
            Page page = author.page();
            author.signIn("author", PASSWORD);
            author.open("/console/ns/staging/configs/basket");

            click(page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Compare or copy to…")));
            assertThat(page.locator("#differences tbody tr")).hasCount(6);
            assertThat(page.locator("#differences")).containsText("you may not read the secrets of staging");
            for (String name : List.of("basket.currencies", "basket.express", "basket.max-items")) {
                click(page.getByRole(AriaRole.CHECKBOX, new Page.GetByRoleOptions().setName(name)));
            }
            inspect(author, "compare");
            keys++;
            page.keyboard().press("Enter");
            assertThat(page.locator("h1")).hasText("Copy from staging to production");
            inspect(author, "preview");
            click(button(page, "Request review"));
            assertThat(page.locator("main")).containsText("requested review");
            System.out.printf("Copy three of six differences, author: %d clicks, %d keys%n", clicks, keys);
            assertThat(basket.get("/observed")).isEqualTo(before);

            clicks = 0;
            reviewer.signIn("reviewer", PASSWORD);
            reviewer.open("/console/ns/production/changes");
            click(reviewer.page().getByText("Copy basket from staging").first());
            click(button(reviewer.page(), "Approve 1 item"));
            click(button(reviewer.page(), "Publish 1 item"));
            System.out.printf("Copy three of six differences, reviewer: %d clicks, 0 keys%n", clicks);

            await().atMost(Application.PATIENCE).until(() -> !basket.get("/observed").equals(before));
            assertThat(basket.get("/observed")).isEqualTo("{api-key=production-key, currencies.0=EUR, currencies.1=CHF,"
                    + " database=production-db, express=true, legacy=true, max-items=50}");

            author.open("/console/ns/staging/compare?application=basket");
            assertThat(page.locator("#differences tbody tr")).hasCount(3);
            click(page.locator("button[name=mark][value='basket.database']"));
            assertThat(page.locator("#differences tbody tr")).hasCount(2);
            author.open("/console/ns/staging/compare");
            page.getByRole(AriaRole.CHECKBOX).check();
            inspect(author, "items");
            click(button(page, "Preview copy"));
            assertThat(page.locator(".promoted")).containsText("basket.database Not copied");
            inspect(author, "item-preview");
        }
    }

    private static void publish(String namespace, String content) {
        ROSTER.client().api().tell(ApiCall.put("/namespaces/{namespace}/configs/basket", namespace).replacing(0)
                .patient(Application.PATIENCE)
                .body(Map.of("format", "yaml", "content", content)));
    }

    private static void put(String path, Map<String, ?> body) {
        ROSTER.client().api().tell(ApiCall.put(path).patient(Application.PATIENCE).body(body));
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }

    private void click(Locator target) {
        clicks++;
        target.click();
        target.page().waitForLoadState();
    }

    /** Checks the page with axe, narrow and dark, then wide and light. */
    private static void inspect(ConsoleBrowser console, String name) {
        Page page = console.page();
        for (ColorScheme theme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            int width = theme == ColorScheme.DARK ? 390 : 1440;
            page.setViewportSize(width, 860);
            page.emulateMedia(
                    new Page.EmulateMediaOptions().setColorScheme(theme).setReducedMotion(ReducedMotion.REDUCE));
            console.screenshot("promotion-" + name + "-" + width);
            assertThat(new AxeBuilder(page).analyze().getViolations())
                    .extracting(rule -> rule.getId() + ": " + rule.getNodes().getFirst().getHtml()).as(name).isEmpty();
            assertThat((Integer) page.evaluate("document.documentElement.scrollWidth")).as(name)
                    .isLessThanOrEqualTo(width);
        }
    }
}
