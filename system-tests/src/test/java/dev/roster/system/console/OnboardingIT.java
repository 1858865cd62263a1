package dev.roster.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import dev.roster.api.environment.EnvironmentSettings;
import dev.roster.api.security.Role;
import dev.roster.api.security.UserRequest;
import dev.roster.client.ApiCall;
import dev.roster.test.RosterServerExtension;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The states of onboarding that follow a form, and the Access tab as the new owner sees it. */
@Tag("long")
class OnboardingIT {
    private static final String PASSWORD = "correct horse battery";

    @RegisterExtension
    static final RosterServerExtension roster = new RosterServerExtension();

    @AutoClose
    private final Chromium chromium = new Chromium();

    @Test
    void showsTheTokensAfterADoubleClick() {
        roster.client().api().tell(ApiCall.put("/environments/staging").body(EnvironmentSettings.NONE));
        roster.client().security().putUser("eve", new UserRequest(Role.NONE, PASSWORD));
        try (ConsoleBrowser console = chromium.window(roster.address(), true)) {
            Page page = console.page();
            console.signIn("admin", roster.adminPassword());
            console.open("/console/ns/staging/applications/orders");
            look(console, "unregistered");
            console.follow("Set it up");
            Map.of("#namespaces", "production", "#team", "payments", "#members", "eve", "#profiles", "a/b", "#password",
                    roster.adminPassword()).forEach((field, text) -> page.locator("#onboarding " + field).fill(text));
            page.locator("[name=onCall]").check();
            console.press("Create application");
            look(console, "invalid");

            page.locator("#profiles").fill("");
            page.locator("#password").fill(roster.adminPassword());
            console.press("Create application");
            look(console, "new-environment");

            page.locator("[name=confirmDeletion]").check();
            page.locator("#password").fill(roster.adminPassword());
            page.locator("#onboarding button")
                    .evaluate("button => { button.click(); setTimeout(() => button.click(), 100); }");
            page.getByText("orders is set up").waitFor();
            page.waitForLoadState();

            assertThat(page.locator(".secret input").count()).isEqualTo(2);
            look(console, "complete");
            console.open("/console/ns/staging/applications/orders");
            assertThat(page.locator("[aria-labelledby=tokens-title] tbody tr").count()).isEqualTo(1);
            look(console, "admin");
            console.open("/console/ns/staging/applications");
            look(console, "list");
        }
        try (ConsoleBrowser console = chromium.window(roster.address(), true)) {
            console.signIn("eve", PASSWORD);
            console.chooseLanguage("zh");
            assertThat(console.open("/console/ns/production/applications/orders").status()).isEqualTo(200);
            look(console, "owner");
        }
    }

    private static void look(ConsoleBrowser console, String name) {
        console.page().evaluate(AxeBuilder.getAxeScript());
        for (int width : List.of(390, 1440)) {
            console.page().setViewportSize(width, 860);
            console.screenshot("onboarding-" + name + "-" + width);
            assertThat((List<?>) console.page().evaluate(EveryPageIT.FIND_FLAWS)).as(name).isEmpty();
        }
    }
}
