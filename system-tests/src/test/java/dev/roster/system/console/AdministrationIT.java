package dev.roster.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.ApplicationTokenRequest;
import dev.roster.api.security.BlockRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.GrantsRequest;
import dev.roster.api.security.Role;
import dev.roster.api.security.UserRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.PageRequest;
import dev.roster.test.RosterServerExtension;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An admin confirms, blocks and sets up in a real browser, which alone tells the console where a user came from. */
@Tag("long")
class AdministrationIT {
    private static final String PASSWORD = "correct horse battery";
    private static final String ACCESS_TAB = "/console/ns/default/applications/orders";

    @RegisterExtension
    static final RosterServerExtension roster = new RosterServerExtension();

    @AutoClose
    private static Chromium chromium;
    @AutoClose
    private static ConsoleBrowser console;

    @BeforeAll
    static void signIn() {
        roster.client().grants().putApplication("default", "orders", new ApplicationRequest(List.of()));
        chromium = new Chromium();
        console = chromium.window(roster.address(), true);
        console.signIn("admin", roster.adminPassword());
    }

    @Test
    void aConfirmationIdentifiesItsObjectAndReturns() {
        issueToken("replaced");
        console.open(ACCESS_TAB);
        console.click(console.field("Revoke the token “replaced”"));
        assertThat(console.main().innerText()).contains("orders", "default", "issued by admin", "Last used");
        look("token");

        console.follow("Cancel");
        assertThat(console.page().url()).endsWith(ACCESS_TAB);

        console.click(console.field("Revoke the token “replaced”"));
        console.press("Revoke token");
        assertThat(console.page().url()).endsWith(ACCESS_TAB);
        assertThat(console.main().innerText()).contains("Token revoked.");
    }

    @Test
    void revokingAGrantAsksFirst() {
        addOwner("ann");
        console.open("/console/ns/default/access/user:ann");

        console.click(console.field("Revoke grant 1"));

        assertThat(console.main().innerText()).contains("as an owner of").doesNotContain("Access revoked");
        look("grant");
        console.press("Revoke");
        assertThat(console.main().innerText()).contains("Access revoked from “ann”.");
    }

    @Test
    void aBlockedUserIsMarkedWhereverTheUserAppears() {
        addOwner("pat");
        issueToken("current");
        roster.client().api().tell(ApiCall.put("/blocks/pat").body(new BlockRequest(null)));

        for (String page : List.of("/console/users", "/console/ns/default/access/who?kind=ITEMS&things=orders",
                ACCESS_TAB)) {
            console.open(page);
            assertThat(console.row("pat").first().innerText()).as(page).contains("Blocked");
        }
        look("access-tab");
        console.open("/console/users/pat?delete=true");
        assertThat(console.main().innerText()).contains("Blocked");
        look("user");
    }

    @Test
    void checkAccessShowsNoInternalName() {
        addOwner("olive");

        console.open("/console/ns/default/access/who?role=EDITOR&kind=ITEMS&things=orders");

        assertThat(console.row("olive").innerText()).contains("as an owner of").doesNotContain("owner:");
    }

    @Test
    void aFormThatFailsChangesNothing() {
        console.open("/console/onboarding?name=stock&environments=default");
        console.field("Team").fill("warehouse");
        console.field("Profiles").fill("a/b");
        console.page().locator("#password").fill(roster.adminPassword());

        console.press("Create application");

        assertThat(roster.client().grants().groups(PageRequest.first()).items()).isEmpty();
        assertThat(console.page().locator("#profiles-error").isVisible()).isTrue();
    }

    @Test
    void revokeStaysInSightWithLargeText() {
        issueToken("large text");
        console.page().setViewportSize(1280, 860);
        console.open(ACCESS_TAB);

        console.page().evaluate("document.documentElement.style.fontSize = '150%'");

        assertThat(console.field("Revoke the token “large text”")
                .evaluate(
                        "link => link.getBoundingClientRect().right <= link.closest('.card').getBoundingClientRect().right"))
                .isEqualTo(true);
    }

    private static void issueToken(String description) {
        roster.client().api().tell(ApiCall.post("/namespaces/default/applications/orders/tokens")
                .body(new ApplicationTokenRequest(description, Duration.ofDays(30), false, null)));
    }

    private static void addOwner(String name) {
        roster.client().security().putUser(name, new UserRequest(Role.NONE, PASSWORD));
        roster.client().grants().putGrants("default", "user:" + name,
                new GrantsRequest(List.of(new Grant(Role.EDITOR, Grant.Kind.OWNER, "orders")), null));
    }

    private static void look(String name) {
        assertThat(console.violations()).as(name).isEmpty();
        for (int width : List.of(390, 1440)) {
            console.page().setViewportSize(width, 860);
            console.screenshot("administration-" + name + "-" + width);
        }
    }
}
