package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.ApplicationTokenRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.api.security.Role;
import dev.roster.api.security.Token;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenPagesTest extends AdministrationTest {
    private static final String FORM = "form[action=/console/tokens]";

    @Test
    void showsTheSecretOnce() {
        browser.signIn("mira").open("/console/tokens");
        browser.submit(FORM,
                Map.of("description", "CI <b>", "role", "READER", "lifetime", "PT720H", "password", PASSWORD));

        assertThat(browser.location()).isEqualTo("/console/tokens");
        assertThat(browser.page().select("#secret").val()).startsWith("rst_");
        browser.open("/console/tokens");
        assertThat(browser.body()).doesNotContain("rst_");
        assertThat(browser.rows("table"))
                .anySatisfy(row -> assertThat(row).startsWith("CI <b> created 3 minutes ago", "mira", "Reader", "none",
                        "in 29 days"));
        Instant end = admin.security().tokens(ALL).items().stream().map(Token::expiresAt).max(Instant::compareTo)
                .orElseThrow();
        assertThat(browser.page().select("td time").eachAttr("title"))
                .contains("%1$tF %1$tT UTC".formatted(end.atZone(ZoneOffset.UTC)));
    }

    @Test
    void asksForThePassword() {
        browser.signIn("mira").open("/console/tokens");
        browser.submit(FORM, Map.of("description", "found an open browser", "password", "a guess"));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#password-error").text()).isEqualTo("This is not your current password.");
        assertThat(browser.rows("table")).hasSize(1);
    }

    @Test
    void offersRolesUpToOnesOwn() {
        browser.signIn("mira").open("/console/tokens");
        assertThat(browser.page().select("#role option").eachAttr("value")).containsExactly("READER", "APPLICATION",
                "EDITOR");

        browser.submit(FORM, Map.of("description", "x", "role", "ADMIN", "password", PASSWORD));
        assertThat(browser.status()).isEqualTo(403);
    }

    @Test
    void givesAnAdminsTokenTheRightToReadSecrets() {
        browser.signIn("admin").open("/console/tokens");
        browser.submit(FORM,
                Map.of("description", "orders", "role", "APPLICATION", "secrets", "SOME", "namespaces", "", "password",
                        PASSWORD));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#namespaces-error").text()).startsWith("Enter at least one environment");
        assertThat(browser.page().select("#description").val()).isEqualTo("orders");
        assertThat(browser.page().select("#description-error")).isEmpty();

        browser.submit(FORM, Map.of("namespaces", "shop", "password", PASSWORD));
        assertThat(browser.rows("table")).anySatisfy(
                row -> assertThat(row).startsWith("orders created 3 minutes ago", "admin", "Application", "shop"));
    }

    @Test
    void doesNotOfferOthersToGiveIt() {
        browser.signIn("mira").open("/console/tokens");

        assertThat(browser.page().select("#secrets, #namespaces")).isEmpty();
        browser.submit(FORM, Map.of("description", "plain", "password", PASSWORD));
        assertThat(browser.rows("table"))
                .anySatisfy(row -> assertThat(row).startsWith("plain created 3 minutes ago", "mira", "Reader", "none"));
    }

    @Test
    void saysWhatIsWrong() {
        browser.signIn("mira").open("/console/tokens");
        browser.submit(FORM,
                Map.of("description", "x".repeat(201), "role", "EDITOR", "lifetime", "PT1H", "password", PASSWORD));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#description-error").text()).contains("1 to 200 characters");
        assertThat(browser.page().select("#description").val()).hasSize(201);
        assertThat(browser.page().select("#role option[selected]").val()).isEqualTo("EDITOR");
        assertThat(browser.page().select("#lifetime option[selected]").val()).isEqualTo("PT1H");
    }

    @Test
    void showsOthersTokensToAdminsOnly() {
        newBrowser().signIn("mira");
        browser.signIn("admin").open("/console/tokens");
        assertThat(browser.rows("table")).extracting(List::getFirst).contains("mira", "admin this session");

        browser = newBrowser().signIn("reader");
        browser.open("/console/tokens");
        assertThat(browser.rows("table")).extracting(List::getFirst).containsOnly("reader this session");
    }

    @Test
    void listsALongLivedTokenNamedConsoleAsNoSession() {
        browser.signIn("mira").open("/console/tokens");

        browser.submit(FORM, Map.of("description", "console", "lifetime", "PT720H", "password", PASSWORD));

        assertThat(browser.page().select(".verdict").text()).isEqualTo("1 API token and 1 console session.");
    }

    @Test
    void revokesAfterAConfirmation() {
        browser.signIn("mira").open("/console/tokens");
        browser.submit(FORM, Map.of("description", "CI", "password", PASSWORD));
        String page = browser.page().select("a[aria-label='Revoke the token “CI”']").attr("href");
        browser.open(page);
        assertThat(browser.page().select("h1").text()).isEqualTo("CI Revoke token");

        browser.press(browser.button("Revoke token"), Map.of());

        assertThat(browser.notice()).isEqualTo("Token revoked.");
        assertThat(browser.rows("table")).hasSize(1);
        assertThat(admin.security().tokens(ALL).items()).extracting(Token::description).containsExactly("console");
    }

    @Test
    void identifiesTheTokenAndReturnsToTheAccessTab() {
        String tab = "/console/ns/shop/applications/orders";
        admin.grants().putApplication("shop", "orders", new ApplicationRequest(List.of()));
        admin.api().tell(ApiCall.post("/namespaces/shop/applications/orders/tokens")
                .body(new ApplicationTokenRequest("orders", Duration.ofDays(30), false, null)));
        browser.signIn("admin").open(tab);

        browser.with("Referer", "http://127.0.0.1" + tab).click("Revoke");

        assertThat(browser.page().select("main dl").text()).contains("Owner orders", "Environment shop",
                "issued by admin", "Last used no record");
        assertThat(browser.link("Cancel").attr("href")).isEqualTo(tab);
        browser.with("Referer", "http://127.0.0.1" + browser.location()).press(browser.button("Revoke token"),
                Map.of());
        assertThat(browser.location()).isEqualTo(tab);
        assertThat(browser.notice()).isEqualTo("Token revoked.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"//127.0.0.1/console", "/api/v1/tokens", "/console/ns/shop/applications/orders/tokens"})
    void returnsOnlyToAPageOfTheConsole(String elsewhere) {
        browser.signIn("admin").open("/console/tokens");

        browser.open(browser.link("Revoke").attr("href") + "?returnTo=" + elsewhere);

        assertThat(browser.link("Cancel").attr("href")).isEqualTo("/console/tokens");
    }

    @Test
    void signsOutWhoRevokesTheTokenOfTheSession() {
        browser.signIn("mira").open("/console/tokens");
        browser.click("Revoke");
        assertThat(browser.page().select("main").text()).contains("You will be signed out.");
        browser.press(browser.button("Revoke token"), Map.of());

        assertThat(browser.location()).startsWith("/console/sign-in?ended");
    }

    @Test
    void limitsATokenToNamespaces() {
        browser.signIn("mira").open("/console/tokens");
        browser.submit(FORM,
                Map.of("description", "CI", "role", "READER", "places", "shop, stock", "password", PASSWORD));

        assertThat(browser.rows("table")).anySatisfy(
                row -> assertThat(row).startsWith("CI created 3 minutes ago", "mira", "Reader only in shop, stock"));
    }

    @Test
    void limitsATokenToWhatItsMakerMayThere() {
        addUser("eve", Role.NONE);
        putGrants("shop", "user:eve", List.of(new Grant(Role.EDITOR, Grant.Kind.ITEMS, "orders-*")));
        browser.signIn("eve").open("/console/tokens");

        browser.submit(FORM, Map.of("description", "CI", "places", "shop stock", "password", PASSWORD));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#places-error").text()).startsWith("You have no access to");
        assertThat(browser.page().select("#description-error")).isEmpty();
        browser.submit(FORM, Map.of("role", "READER", "places", "shop", "password", PASSWORD));

        assertThat(admin.security().tokens(ALL).items()).filteredOn(Token::description, "CI")
                .singleElement().extracting(Token::grants).isEqualTo(List.of(new NamespaceGrants("shop",
                        List.of(new Grant(Role.READER, Grant.Kind.ITEMS, "orders-*")))));
    }

    @Test
    void narrowsATokenToWhatItIsUsedFor() {
        browser.signIn("mira").open("/console/tokens");
        browser.submit(FORM, Map.of("description", "CI", "role", "EDITOR", "password", PASSWORD));
        assertThat(browser.rows("table")).filteredOn(row -> row.getFirst().startsWith("CI ")).singleElement()
                .satisfies(row -> assertThat(row).contains("no record"));
        assertThat(browser.page().select("form[action$=/narrow]")).isEmpty();

        Credentials token = Credentials.token(browser.page().select("#secret").val());
        List.of("shop", "stock").forEach(
                namespace -> admin.as(() -> token).api().tell(ApiCall.get("/namespaces/{ns}/services", namespace)));
        browser.open("/console/tokens");
        assertThat(browser.page().select("form[action$=/narrow]").text())
                .isEqualTo("highest role used: Reader in shop, stock Remove unused permissions");
        browser.press(browser.button("Remove unused permissions"), Map.of());

        assertThat(browser.notice()).isEqualTo("Unused permissions removed from the token.");
        assertThat(browser.rows("table")).anySatisfy(
                row -> assertThat(row).startsWith("CI created 3 minutes ago", "mira", "Reader only in shop, stock"));
        assertThat(browser.page().select("form[action$=/narrow]")).isEmpty();
    }
}
