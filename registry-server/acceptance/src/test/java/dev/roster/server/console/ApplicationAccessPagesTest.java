package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.ApplicationTokenRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.Role;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ApplicationAccessPagesTest extends AdministrationTest {
    private static final String PAGE = "/console/ns/shop/applications";
    private static final String TOKENS = "form[action=/console/ns/shop/applications/orders/tokens]";

    @Test
    void issuesAToken() {
        admin.grants().putApplication("shop", "orders", new ApplicationRequest(List.of("production", "eu")));
        browser.signIn("admin").open(PAGE + "/orders");
        assertThat(browser.page().select("#lifetime [selected], #renewableFor [selected]").eachText())
                .containsExactly("1 year", "3 years");
        assertThat(browser.page().select("#profiles").val()).isEqualTo("production, eu");

        browser.submit(TOKENS, Map.of("description", "orders in production", "lifetime", "PT2160H", "renewableFor",
                "PT8784H", "secrets", "true", "password", "correct horse battery"));

        assertThat(browser.page().select("#secret").val()).startsWith("rst_");
        assertThat(browser.page().select(".secret pre").text()).contains("name: orders\n", "namespace: shop\n",
                "import: \"optional:roster:\"\n", "token-file: token");
        assertThat(browser.open(PAGE + "/orders").select("#secret")).as("shown once").isEmpty();
        assertThat(browser.page().select("#secrets [selected]").val()).as("for its replacement").isEqualTo("true");
        assertThat(browser.page().select("#renewableFor option").eachText()).contains("1 year", "10 years");
        assertThat(browser.open("/console/tokens").select("tr:contains(orders) > *").eachText()).containsExactly(
                "orders in production created 3 minutes ago issued by admin", "shop:orders", "Application", "shop",
                "in 89 days renewable until " + LocalDate.ofInstant(admin.security().tokens(ALL).items().stream()
                        .flatMap(token -> Stream.ofNullable(token.renewableUntil())).findFirst().orElseThrow(),
                        ZoneOffset.UTC),
                "no record", "Revoke");
    }

    @Test
    void asksForThePassword() {
        admin.grants().putApplication("shop", "orders", new ApplicationRequest(List.of()));
        browser.signIn("admin").open(PAGE + "/orders");

        browser.submit(TOKENS,
                Map.of("description", "found an open browser", "renewableFor", "PT2160H", "password", "guess"));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#password-error").text()).isEqualTo("This is not your current password.");
        assertThat(browser.page().select("#description").val()).isEqualTo("found an open browser");
        assertThat(browser.page().select("#renewableFor option[selected]").val()).isEqualTo("PT2160H");
        assertThat(browser.page().select("#secret")).isEmpty();
    }

    @Test
    void listsOnlyItsOwnTeamGrantsAndTokens() {
        admin.grants().putGroup("payments", new GroupRequest(null, List.of("mira"), null));
        putGrants("shop", "user:mira", List.of(new Grant(Role.EDITOR, Grant.Kind.ALL, "ord*")));
        putGrants("shop", "user:reader", List.of(new Grant(Role.EDITOR, Grant.Kind.OWNER, "stock")));
        putGrants("shop", "group:payments", List.of(new Grant(Role.EDITOR, Grant.Kind.OWNER, "orders")));
        for (String name : List.of("orders", "stock")) {
            admin.grants().putApplication("shop", name, new ApplicationRequest(null));
            admin.grants().issueToken("shop", name,
                    new ApplicationTokenRequest("<b>" + name, null, null, Duration.ZERO));
        }

        browser.signIn("admin").open(PAGE + "/orders");

        assertThat(browser.rows("table")).containsExactly(
                List.of("payments group mira", "Editor as an owner of orders", "Edit"),
                List.of("mira user", "Editor on all kinds of resources named ord*", "Edit"),
                List.of("<b>orders created 3 minutes ago issued by admin", "none", "in 11 hours", "no record",
                        "Revoke"));
    }

    @Test
    void showsAnOwnerTheirAccessAndNoOtherApplication() {
        addUser("eve", Role.NONE);
        putGrants("shop", "user:eve", List.of(new Grant(Role.EDITOR, Grant.Kind.OWNER, "orders"),
                new Grant(Role.EDITOR, Grant.Kind.ON_CALL, "orders")));

        browser.signIn("eve").open(PAGE + "/orders");

        assertThat(browser.page().select(".grant").eachText()).containsExactly("Editor as an owner of orders",
                "On call for orders");
        assertThat(browser.page().select(".access pre").text()).contains("name: orders\n");
        assertThat(browser.page().select(".access form")).isEmpty();
        browser.open(PAGE + "/stock");
        assertThat(browser.status()).isEqualTo(403);
    }

    @Test
    void addsAnOwner() {
        browser.signIn("admin").open(PAGE + "/orders");

        browser.click("Add owners");
        browser.press(browser.button("Grant access"), Map.of("who", "user", "name", "reader"));

        assertThat(browser.open(PAGE + "/orders").select(".grant").text()).isEqualTo("Editor as an owner of orders");
    }

    @Test
    void offersToSetUpAnApplicationWithoutServiceAccount() {
        browser.signIn("admin").open(PAGE + "/orders");
        assertThat(browser.status()).isEqualTo(200);

        browser.click("Set it up");
        browser.submit("#onboarding", Map.of("password", PASSWORD));

        assertThat(browser.click("Access and tokens").select("[aria-labelledby=tokens-title] tbody tr")).hasSize(1);
        assertThat(browser.location()).isEqualTo(PAGE + "/orders");
    }

    @Test
    void changesProfiles() {
        admin.grants().putApplication("shop", "orders", new ApplicationRequest(List.of("eu")));
        browser.signIn("admin").open(PAGE);
        browser.click("orders");

        browser.press(browser.button("Save profiles"), Map.of("profiles", "us asia"));
        assertThat(browser.notice()).isEqualTo("Profiles of “orders” saved.");
        assertThat(browser.page().select("#profiles").val()).isEqualTo("us, asia");

        browser.press(browser.button("Save profiles"), Map.of("profiles", "a/b"));
        assertThat(browser.page().select("#profiles-error").text()).contains("1 to 63 letters");
        assertThat(browser.page().select("#profiles").val()).isEqualTo("a/b");
    }

    @Test
    void makesNoneByChangingOneThatIsGone() {
        admin.grants().putApplication("shop", "orders", new ApplicationRequest(List.of("eu")));
        browser.signIn("admin").open(PAGE + "/orders");
        admin.grants().deleteApplication("shop", "orders");

        browser.press(browser.button("Save profiles"), Map.of("profiles", "us"));

        assertThat(admin.grants().applications("shop", ALL).items()).isEmpty();
        assertThat(browser.notice()).isEqualTo("Application not found");
    }

    @Test
    void showsWhatWasGrantedBesides() {
        admin.grants().putApplication("shop", "orders", new ApplicationRequest(List.of()));
        putGrants("shop", "application:shop:orders",
                List.of(new Grant(Role.READER, Grant.Kind.ITEMS, null)));
        browser.signIn("admin").open(PAGE + "/orders");
        assertThat(browser.page().select(".grant").text()).isEqualTo("Reader on all items");

        browser.click("Add a grant");
        assertThat(browser.page().select("h1").text()).isEqualTo("orders application");
        browser.press(browser.button("Grant access"), Map.of("role", "EDITOR", "kind", "KEYS"));
        assertThat(browser.rows("table").getFirst()).startsWith("orders application",
                "Reader on all items Editor on all coordination objects");
    }

    @Test
    void retiresAfterAConfirmation() {
        admin.grants().putApplication("shop", "orders", new ApplicationRequest(List.of()));
        browser.signIn("admin").open(PAGE + "/orders");
        browser.click("Retire…");
        browser.press(browser.button("Retire in shop"), Map.of());

        assertThat(browser.notice()).isEqualTo("Application “orders” retired.");
        assertThat(browser.open(PAGE).select(".card-empty").text())
                .startsWith("No applications in this environment yet.");
    }
}
