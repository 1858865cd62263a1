package dev.roster.system.walkthrough;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.roster.api.environment.EnvironmentSettings;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.GrantsRequest;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.Role;
import dev.roster.api.security.UserRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.PageRequest;
import dev.roster.system.console.Chromium;
import dev.roster.system.console.ConsoleBrowser;
import dev.roster.test.RosterServerExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Signs in, publishes and looks at the difference in the history, with and without script. */
@Tag("e2e")
@Tag("matrix")
class ConsoleIT {

    /** The pages that axe examines, which takes seconds for each. */
    private static final List<String> PAGES = Boolean.getBoolean("roster.matrix.wide")
            ? List.of("", "/ns/default", "/ns/default/services", "/ns/default/services/inventory",
                    "/ns/default/configs",
                    "/ns/default/configs/accessible", "/ns/default/configs/accessible/history",
                    "/ns/default/editor?item=accessible", "/ns/default/emergencies", "/users", "/users/admin",
                    "/tokens", "/groups", "/groups/payments", "/ns/default/access", "/ns/default/access/group:payments",
                    "/ns/default/access/who?role=READER", "/ns/default/applications", "/ns/default/applications/orders")
            : List.of("", "/ns/default/services/inventory", "/ns/default/editor?item=accessible");

    @RegisterExtension
    static final RosterServerExtension roster = new RosterServerExtension();

    @AutoClose
    private static Chromium chromium;

    @BeforeAll
    static void startChromium() {
        chromium = new Chromium();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void publishesAndShowsTheDifferenceInTheHistory(boolean script) {
        String item = script ? "orders" : "orders-noscript";
        try (ConsoleBrowser console = chromium.window(roster.address(), script)) {
            console.signIn("admin", roster.adminPassword());
            console.publish(item, true, "greeting:\n  text: Hello\n", "first");
            console.publish(item, false, "greeting:\n  text: Good evening\n", "evening");

            console.open("/console/ns/default/configs/" + item + "/history");
            assertThat(console.page().getByText("evening")).isVisible();
            console.screenshot("history-" + script);
            console.press("Compare selected versions");

            assertThat(console.page().locator("body")).containsText("text: Hello");
            assertThat(console.page().locator("body")).containsText("text: Good evening");
            console.screenshot("compare-" + script);
        }
        assertThat(roster.client().configs().get(item).version()).isEqualTo(2);
        assertThat(roster.client().configs().get(item).publishedBy()).isEqualTo("admin");
    }

    @Test
    void saysWhereADocumentIsWrongAndKeepsTheText() {
        try (ConsoleBrowser console = chromium.window(roster.address(), true)) {
            console.signIn("admin", roster.adminPassword());
            console.edit("broken", true, "a: 1\nb: [1\n", "");

            console.press("Check and compare");

            assertThat(console.page().locator("#content-error")).containsText("Line ");
            assertThat(console.page().locator("textarea#content")).hasValue("a: 1\nb: [1\n");
        }
        assertThat(roster.client().configs().find("broken")).isEmpty();
    }

    @Test
    void givesATokenTheRightToReadSecrets() {
        try (ConsoleBrowser console = chromium.window(roster.address(), true)) {
            console.signIn("admin", roster.adminPassword());
            console.open("/console/users/admin");
            console.page().getByLabel("Can read secrets in").selectOption("SOME");
            console.page().getByLabel("Specific environments").fill("shop, stock");
            console.press("Change secret access");
            assertThat(console.page().locator("main")).containsText("Secret access of “admin” changed.");
            console.screenshot("user-secrets");

            console.open("/console/users");
            assertThat(console.page().locator("table")).containsText("stock");
            console.screenshot("users-secrets");
        }
        assertThat(roster.client().security().users(PageRequest.first()).items())
                .filteredOn(user -> user.name().equals("admin")).singleElement()
                .satisfies(user -> assertThat(user.secretNamespaces()).containsExactly("shop", "stock"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void givesATeamItsNamespace(boolean script) {
        String eve = script ? "eve" : "eve-noscript";
        roster.client().api().tell(ApiCall.put("/environments/payments").body(EnvironmentSettings.NONE));
        roster.client().security().putUser(eve, new UserRequest(Role.NONE, "correct horse battery"));
        try (ConsoleBrowser console = chromium.window(roster.address(), script)) {
            console.signIn("admin", roster.adminPassword());
            console.open("/console/ns/payments/access");
            grantEditor(console, eve, "ITEMS", "orders-*");
            assertThat(console.page().locator("table")).containsText("orders-*");
            console.screenshot("access-" + script);
        }
        try (ConsoleBrowser console = chromium.window(roster.address(), script)) {
            console.signIn(eve, "correct horse battery");
            assertThat(console.page()).hasURL(Pattern.compile("/console$"));
            assertThat(console.page().locator("main .list a")).hasText("payments");
            assertThat(console.page().locator("a[href$='/access']")).hasCount(0);

            console.open("/console/ns/payments/editor?name=stock");
            assertThat(console.page().locator("main")).containsText("Editor on the item stock");
        }
        try (ConsoleBrowser console = chromium.window(roster.address(), script)) {
            console.signIn("admin", roster.adminPassword());
            console.open("/console/ns/payments/access/user:" + eve);
            console.page().getByText("Revoke…").click();
            console.press("Revoke");
            assertThat(console.page().locator("main")).containsText("Access revoked from “" + eve + "”.");
        }
        assertThat(roster.client().grants().grants("payments", PageRequest.first()).items()).isEmpty();
    }

    @Test
    void makesAUserOwnerAndPutsThemOnCall() {
        roster.client().api().tell(ApiCall.put("/environments/shop").body(EnvironmentSettings.NONE));
        roster.client().security().putUser("olive", new UserRequest(Role.NONE, "correct horse battery"));
        try (ConsoleBrowser console = chromium.window(roster.address(), true)) {
            console.signIn("admin", roster.adminPassword());
            console.open("/console/ns/shop/access");
            grantEditor(console, "olive", "OWNER", "");
            assertThat(console.page().locator("#things-error")).containsText("one application");
            console.screenshot("owner-without-name");

            grantEditor(console, "olive", "OWNER", "orders");
            grantEditor(console, "olive", "ON_CALL", "");
            assertThat(console.page().locator("table")).containsText("as an owner of orders");
            assertThat(console.page().locator("table")).containsText("On call for the whole environment");
            console.screenshot("owner-on-call");
        }
        assertThat(roster.client().grants().grants("shop", PageRequest.first()).items()).singleElement()
                .satisfies(held -> assertThat(held.grants()).extracting(Grant::kind, Grant::name)
                        .containsExactlyInAnyOrder(tuple(Grant.Kind.OWNER, "orders"), tuple(Grant.Kind.ON_CALL, null)));
    }

    private static void grantEditor(ConsoleBrowser console, String user, String kind, String things) {
        console.page().locator("#name").fill(user);
        console.page().locator("#role").selectOption("EDITOR");
        console.page().locator("#kind").selectOption(kind);
        console.page().locator("#things").fill(things);
        console.press("Grant access");
    }

    @Test
    void givesAnApplicationATokenOfItsOwn() {
        try (ConsoleBrowser console = chromium.window(roster.address(), false)) {
            console.signIn("admin", roster.adminPassword());
            console.open("/console/onboarding?environments=default");
            console.page().getByLabel("Name", new Page.GetByLabelOptions().setExact(true)).fill("billing");
            console.page().getByLabel("Profiles").fill("production, eu");
            console.page().getByLabel("Current password").fill(roster.adminPassword());
            console.press("Create application");
            assertThat(console.page().locator("#secret-default")).hasValue(Pattern.compile("rst_.+"));
            console.open("/console/ns/default/applications/billing");
            console.page().getByLabel("Description").fill("billing in production");
            console.page().getByLabel("Renewable for").selectOption("PT8784H");
            console.page().getByLabel("Current password").fill(roster.adminPassword());
            console.press("Create token");

            assertThat(console.page().locator(".secret pre")).containsText("name: billing");
            String secret = console.page().locator("#secret").inputValue();
            assertThat(roster.client().as(() -> Credentials.token(secret)).security().identity().name())
                    .isEqualTo("default:billing");
            console.screenshot("application-token");
            console.open("/console/tokens");
            assertThat(console.page().locator("tr:has-text('billing in production')")).containsText("renewable until");
        }
    }

    @Test
    void refusesAWrongPassword() {
        try (ConsoleBrowser console = chromium.window(roster.address(), true)) {
            console.signIn("admin", "not the password");

            assertThat(console.page().getByRole(AriaRole.ALERT)).containsText("wrong");
        }
    }

    @Test
    void isAccessible() {
        roster.client().registry().register("inventory", "inventory-1",
                new InstanceRegistration("10.0.0.7", 8081, false,
                        Duration.ofHours(1), "zone-a", Map.of("version", "1.4.2")));
        try (ConsoleBrowser console = chromium.window(roster.address(), true)) {
            console.open("/console");
            assertAccessible(console, "sign-in");
            console.signIn("admin", roster.adminPassword());
            console.publish("accessible", true, "a: 1\n", "");
            roster.client().grants().putGroup("payments", new GroupRequest(Role.READER, List.of("admin"), null));
            roster.client().grants().putApplication("default", "orders", new ApplicationRequest(List.of("production")));
            roster.client().grants().putGrants("default", "group:payments",
                    new GrantsRequest(List.of(new Grant(Role.EDITOR), new Grant(Role.READER, Kind.ITEMS, "a*")), null));
            for (String path : PAGES) {
                console.open("/console" + path);
                assertAccessible(console, path.isEmpty() ? "dashboard" : path.substring(1).replaceAll("[/?=:]", "-"));
            }
        }
    }

    private static void assertAccessible(ConsoleBrowser console, String name) {
        console.screenshot("page-" + name);
        assertThat(new AxeBuilder(console.page()).analyze().getViolations()).as(name).isEmpty();
    }
}
