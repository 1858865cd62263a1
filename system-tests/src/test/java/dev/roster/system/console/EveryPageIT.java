package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.roster.system.console.CompanyConsole.PRODUCTION;
import static dev.roster.system.console.CompanyConsole.STAGING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.ReducedMotion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Every page, full and empty, passes the rules of axe, has all its texts, and needs no sideways scrolling at 390 pixels.
 *
 * <p>With {@code -Droster.screenshots} it checks four views that pair every width, theme and language, and keeps pictures in
 * {@code target/screenshots}. {@code -Droster.pages=REGEX} chooses pages by the names of their tests.
 */
@ResourceLock(CompanyConsole.LOCK)
@Tag("long")
class EveryPageIT {
    private static final boolean SCREENSHOTS = System.getProperty("roster.screenshots") != null;
    private static final Pattern CHOSEN = Pattern.compile(System.getProperty("roster.pages", ""));
    private static final List<View> ENGLISH = SCREENSHOTS
            ? List.of(new View(1440, ColorScheme.LIGHT), new View(390, ColorScheme.DARK))
            : List.of(new View(390, ColorScheme.LIGHT));
    private static final List<View> CHINESE = List.of(new View(1440, ColorScheme.DARK),
            new View(390, ColorScheme.LIGHT));
    private static final String AXE = AxeBuilder.getAxeScript();
    static final String FIND_FLAWS = """
            async () => {
              const { violations } = await axe.run({ resultTypes: ['violations'], preload: false });
              const flaws = violations.map(({ id, nodes }) => `${id} (${nodes.length}): ${nodes[0].html.slice(0, 200)}`);
              const { scrollWidth, clientWidth, outerHTML, innerText } = document.documentElement;
              if (scrollWidth > clientWidth) flaws.push(`is ${scrollWidth} pixels wide`);
              if (innerText.includes('\\u202e')) flaws.push('has a hidden mark that reorders text');
              return flaws.concat(outerHTML.match(/[?][?][\\w.-]+[?][?]/g) ?? []);
            }""";

    /** What every namespace has, however empty it is. */
    private static final List<String> LISTS = List.of("", "/activity", "/apps/orders", "/apps/orders/activity",
            "/administration", "/undo", "/services", "/dependencies", "/maintenance", "/configs",
            "/effective",
            "/flags", "/flags/new", "/flags?set=orders", "/flags/orders/_segment",
            "/compare", "/changes", "/emergencies", "/plain-passwords", "/rules", "/git", "/git/settings",
            "/coordination", "/keys",
            "/access", "/applications", "/stores", "/stores/settings", "/secrets");

    @RegisterExtension
    static final CompanyConsole company = new CompanyConsole();

    private final ConsoleBrowser console = company.visit("orders-lead", "/console/account", true);
    private final Page page = console.page();

    private record View(int width, ColorScheme theme) {}

    @TestFactory
    Stream<DynamicTest> ofAnEmptyNamespace() {
        return pages("/console/ns/default", LISTS);
    }

    @TestFactory
    Stream<DynamicTest> ofAFullNamespace() {
        return Stream.concat(pages(PRODUCTION, LISTS), pages(PRODUCTION, List.of(
                "/undo?item=catalog&version=2", "/services?q=ordrs", "/services/orders",
                "/services/orders/instances/orders-9",
                "/services/checkout/instances/checkout-0",
                "/services/orders/log-levels", "/activity?by=orders-lead&property=orders.checkout.retries",
                "/services/orders/subscribers", "/services/orders/routing",
                "/services/orders/routing/rule", "/changes/rollout", "/changes/rollout?service=orders",
                "/services/orders/definition", "/services/mail-relay", "/registration",
                "/maintenance?do=end&host=10.20.4.17",
                "/configs/orders", "/configs/orders/history", "/configs/orders/compare?from=41&to=42",
                "/configs/orders/versions/41",
                "/configs/orders/properties", "/configs/orders/properties?open=new", "/configs/LONG/properties",
                "/configs/orders/properties/history?property=orders.checkout.retries",
                "/configs/orders/details", "/configs/orders/schema", "/configs/orders/metadata",
                "/configs/orders/clients",
                "/configs/catalog/rollback?to=1", "/configs/catalog/delete", "/configs/vouchers/undelete", "/editor",
                "/effective?application=orders", "/compare?application=orders&to=staging",
                "/changes/1", "/changes/2", "/releases/orders/43", "/replace?value=redis-1.internal", "/imports",
                "/coordination/locks/nightly-report", "/coordination/locks/nightly-report/claims/reports-1",
                "/coordination/semaphores/bank-connections", "/coordination/queues/mail-out",
                "/coordination/barriers/end-of-day",
                "/coordination/counters/invoice-number",
                "/keys?key=/features/checkout/pay-later", "/keys/edit?key=/jobs/nightly-report/owner",
                "/keys/delete?prefix=/routes/",
                "/access/quota", "/access/who?role=READER", "/access/user:cart-team", "/applications/orders",
                "/applications/orders/retire")));
    }

    @TestFactory
    Stream<DynamicTest> withTheLongestName() {
        return pages(PRODUCTION,
                List.of("/apps/LONG", "/apps/LONG/activity", "/services?q=settlement", "/services/LONG",
                        "/services/LONG/instances/LONG",
                        "/services/LONG/log-levels?instance=LONG",
                        "/configs/LONG", "/editor?item=LONG", "/coordination/locks/LONG",
                        "/keys?prefix=/schema/LONG/&key=/schema/LONG/LONG"));
    }

    @TestFactory
    Stream<DynamicTest> ofAllNamespaces() {
        return pages("/console",
                List.of("", "/search?q=redis", "/search?q=settlement", "/search?q=nowhere", "/namespaces",
                        "/namespaces?q=nowhere", "/namespaces/new", "/namespaces/production/settings",
                        "/namespaces/production/copy", "/namespaces/production/delete", "/cluster",
                        "/cluster/members?do=add", "/cluster/restore", "/cluster/leases", "/cluster/finalize",
                        "/cluster/notifications", "/cluster/space",
                        "/protocols", "/agents", "/datacenters", "/audit",
                        "/users",
                        "/accounts", "/accounts/sessions", "/accounts/blocked", "/accounts/same-person",
                        "/accounts/account?name=orders-lead", "/accounts/account?ask=block&name=cart-team@sso",
                        "/accounts/account?ask=delete&name=cart-team@sso",
                        "/users/cart-team", "/groups", "/onboarding",
                        "/groups/reviewers", "/tokens", "/account", "/api", "/api/registerInstance",
                        "/api/schemas/Instance"));
    }

    @TestFactory
    Stream<DynamicTest> thatOneComesToByDoingSomething() {
        page.onDialog(Dialog::accept);
        return Stream.of(look("palette", () -> {
            console.open(PRODUCTION);
            console.searchField().fill("redis");
            page.getByRole(AriaRole.LISTBOX).waitFor();
        }), look("drain", () -> {
            console.open(PRODUCTION + "/services/orders?show=attention");
            page.locator("thead input[type=checkbox]").check();
            console.click(page.locator("main button").getByText(Pattern.compile("Drain…|排空…")));
        }), look("editor-review", () -> edit(PRODUCTION, "retries: 3", "retries: 2")),
                look("editor-broken", () -> edit(STAGING, "retries: 2", "retries: [2")),
                look("editor-steps", () -> {
                    edit(STAGING, "retries: 2", "retries: 1");
                    page.locator("#way-GRAY").check();
                    console.click(page.locator("#go-GRAY"));
                }), look("promotion-preview", () -> {
                    console.open(STAGING + "/compare?application=orders&to=production");
                    console.click(page.locator("button[name=all]"));
                    assertThat(page.locator(".diff").first()).isVisible();
                }), look("import-preview", () -> {
                    console.open(STAGING + "/imports");
                    page.locator("#archive").setInputFiles(new FilePayload("production.zip", "application/zip",
                            company.api().download("/config-export")));
                    console.click(page.locator("form:has(#archive) button"));
                    assertThat(console.row("payments-eu")).isVisible();
                    assertThat(page.locator("#entries a[href^='#difference-']")).hasCount(2);
                }), look("not-found", () -> console.open(PRODUCTION + "/services/ordrs")),
                look("no-such-page", () -> assertThat(console.open("/console/nowhere").status()).isEqualTo(404)),
                look("no-such-item", () -> console.open(PRODUCTION + "/configs/ordrs")),
                look("sign-in", () -> {
                    page.context().clearCookies(
                            new BrowserContext.ClearCookiesOptions().setName(Pattern.compile("^(?!ROSTER_LANGUAGE)")));
                    console.open("/console");
                })).flatMap(Optional::stream);
    }

    private void edit(String namespace, String text, String replacement) {
        console.open(namespace + "/editor?item=orders");
        console.replace(text, replacement);
        page.locator("#difference, #content-error").first().waitFor();
    }

    private Stream<DynamicTest> pages(String below, List<String> paths) {
        return paths.stream().map(below::concat)
                .map(path -> look(path.replaceFirst("/(console/(ns/)?)?", "").replaceAll("\\W+", "-"),
                        () -> assertThat(console.open(path.replace("LONG", Company.LONG_NAME)).status()).as(path)
                                .isEqualTo(200)))
                .flatMap(Optional::stream);
    }

    private Optional<DynamicTest> look(String name, Runnable wayThere) {
        return Optional.of(dynamicTest(name, () -> {
            console.chooseLanguage("en");
            wayThere.run();
            List<String> flaws = flaws(name + "-en", ENGLISH);
            if (SCREENSHOTS) {
                console.chooseLanguage("zh");
                wayThere.run();
                assertThat(page.locator("html")).hasAttribute("lang", "zh");
                flaws.addAll(flaws(name + "-zh", CHINESE));
            }
            assertThat(flaws).isEmpty();
        })).filter(test -> CHOSEN.matcher(name).find());
    }

    private List<String> flaws(String name, List<View> views) {
        // A hidden page is not refreshed, so nothing is replaced while axe looks at it.
        page.evaluate("void Object.defineProperty(document, 'hidden', { value: true })");
        page.evaluate(AXE);
        List<String> flaws = new ArrayList<>();
        for (View view : views) {
            // Without motion, no colour is caught halfway between the themes.
            page.emulateMedia(
                    new Page.EmulateMediaOptions().setColorScheme(view.theme()).setReducedMotion(ReducedMotion.REDUCE));
            page.setViewportSize(view.width(), 860);
            String shown = name + "-" + view.width() + "-" + view.theme().name().toLowerCase(Locale.ROOT);
            if (SCREENSHOTS) {
                console.screenshot(shown);
            }
            ((List<?>) page.evaluate(FIND_FLAWS)).forEach(flaw -> flaws.add(shown + ": " + flaw));
        }
        return flaws;
    }
}
