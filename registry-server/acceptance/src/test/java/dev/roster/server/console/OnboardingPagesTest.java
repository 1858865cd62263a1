package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.Role;
import dev.roster.api.security.Token;
import dev.roster.client.Credentials;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnboardingPagesTest extends AdministrationTest {
    private static final Grant OWNER = new Grant(Role.EDITOR, Kind.OWNER, "orders");

    @Test
    void createsEverythingInEachEnvironmentAndNothingTheSecondTime() {
        browser.signIn("admin");

        submit(Map.of("onCall", "true", "secrets", "true"));

        assertThat(browser.page().select("h1").text()).isEqualTo("orders is set up");
        assertThat(browser.header("Cache-Control")).isEqualTo("no-store");
        assertThat(admin.grants().groups(ALL).items().getFirst().members()).containsExactly("mira", "reader");
        for (String ns : List.of("shop", "stock")) {
            Credentials token = Credentials.token(browser.page().select("#secret-" + ns).val());
            assertThat(admin.as(() -> token).security().identity().name()).isEqualTo(ns + ":orders");
            Token renewed = admin.as(() -> token).grants().renewToken().token();
            assertThat(Duration.between(renewed.createdAt(), renewed.expiresAt())).hasDays(365);
            assertThat(renewed.secretNamespaces()).containsExactly(ns);
            assertThat(admin.grants().getGrants(ns, "group:payments").grants()).containsExactly(OWNER,
                    new Grant(Role.EDITOR, Kind.ON_CALL, "orders"));
            assertThat(browser.page().select("#in-" + ns + " pre").text()).contains("name: orders\n",
                    "namespace: " + ns + "\n    token-file: token");
        }
        int tokens = admin.security().tokens(ALL).items().size();

        submit(Map.of("onCall", "true", "secrets", "true"));

        assertThat(outcomes("main")).hasSize(7).containsOnly("Already existed");
        assertThat(admin.security().tokens(ALL).items()).hasSize(tokens);
    }

    @Test
    void takesNoItemsFromOthersWithoutConfirmation() {
        putGrants("shop", "user:mira", List.of(OWNER));
        admin.inNamespace("shop").configs().create("orders-db", new PublishRequest(ConfigFormat.YAML, "a: 1", null));
        browser.signIn("admin");

        submit(Map.of("name", "application"));
        assertThat(browser.page().select("#name-error").text()).contains("shared by all applications");
        submit(Map.of("name", "orders-db"));
        assertThat(browser.page().select("#name-error").text()).contains("belong to orders");
        browser.submit("#onboarding", Map.of("takeOver", "orders-db", "password", PASSWORD));
        assertThat(browser.page().select("h1").text()).isEqualTo("orders-db is set up");
        admin.inNamespace("shop").configs().delete("orders-db", 1);
    }

    @Test
    void keepsExistingProfilesAndGrants() {
        admin.grants().putApplication("shop", "orders", new ApplicationRequest(List.of("eu")));
        putGrants("shop", "user:mira", List.of(new Grant(Role.READER)));
        browser.signIn("admin");

        submit(Map.of("team", "", "profiles", "us"));

        assertThat(admin.grants().applications("shop", ALL).items().getFirst().profiles()).containsExactly("eu", "us");
        assertThat(admin.grants().getGrants("shop", "user:mira").grants()).containsExactly(new Grant(Role.READER),
                OWNER);
    }

    @ParameterizedTest
    @CsvSource({"name, ' ', Enter the name", "name, <b>a/b</b>, letters", "name, orders-, ending with a letter",
            "others, '', 1 to 20", "others, shop <b>, “<b>” is not a valid", "team, Payments, lower-case",
            "members, mira ghost, Unknown users: ghost", "password, guess, not your current password"})
    void changesNothingIfAFieldIsWrong(String field, String value, String message) {
        browser.signIn("admin");

        submit(Map.of(field, value));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#" + field + "-error").text()).contains(message);
        assertThat(browser.page().select("#members").val()).startsWith("mira, ");
        assertThat(browser.body()).doesNotContain(PASSWORD);
        assertThat(admin.grants().groups(ALL).items()).isEmpty();
        assertThat(admin.grants().applications("shop", ALL).items()).isEmpty();
    }

    @Test
    void addsNoMembersToAnExistingGroup() {
        admin.grants().putGroup("payments", new GroupRequest(Role.ADMIN, List.of("mira"), null));
        browser.signIn("admin");

        submit(Map.of());

        assertThat(browser.page().select("#members-error").text()).contains("already exists with other members");
    }

    @Test
    void reportsAnInvalidProfile() {
        browser.signIn("admin");

        submit(Map.of("profiles", "pro/d"));

        assertThat(outcomes("#in-shop")).containsExactly("Failed", "Not attempted", "Not attempted");
        assertThat(browser.page().select("#in-shop").text()).contains("profiles: expected 1 to 63 letters");
        assertThat(browser.page().select("#profiles").val()).isEqualTo("pro/d");
    }

    @Test
    void showsTheTokensSoFarWhenTheServerFailsAndFinishesLater() {
        browser.signIn("admin");
        String request = "PUT /api/v1/namespaces/stock/grants/group:payments";
        keepFailing(request);

        submit(Map.of());

        assertThat(browser.page().select("h1").text()).isEqualTo("The setup of orders is incomplete");
        assertThat(outcomes("#in-stock")).containsExactly("Created", "Not confirmed by the server", "Not attempted");
        assertThat(browser.page().select(".secret input").eachAttr("id")).containsExactly("secret-shop");

        before(request, () -> {});
        browser.submit("#onboarding", Map.of("password", PASSWORD));

        assertThat(outcomes("#in-stock")).containsExactly("Already existed", "Created", "Created");
        assertThat(browser.page().select(".secret input").eachAttr("id")).containsExactly("secret-stock");
    }

    @Test
    void servesTheAdminOfOneNamespaceWithinIt() {
        browser.signIn("mira").open("/console/onboarding");
        assertThat(browser.status()).isEqualTo(403);
        putGrants("shop", "user:mira", List.of(new Grant(Role.ADMIN)));
        browser = newBrowser().signIn("mira");

        submit(Map.of());
        assertThat(browser.page().select("[name=environments]").eachAttr("value")).containsExactly("shop");
        assertThat(browser.page().select("#others-error").text()).startsWith("You are not an admin of “stock”");
        submit(Map.of("others", "shop"));
        assertThat(browser.page().select("#members-error").text()).startsWith("Only a global admin");
        submit(Map.of("others", "shop", "members", ""));
        assertThat(outcomes("main")).as("no such group").containsExactly("Created", "Failed", "Created");
        submit(Map.of("others", "shop", "team", ""));

        assertThat(admin.grants().getGrants("shop", "user:reader").grants()).containsExactly(OWNER);
    }

    /** The client repeats a request that fails once. */
    private static void keepFailing(String request) {
        before(request, () -> {
            keepFailing(request);
            throw new IllegalStateException("fails on purpose");
        });
    }

    private void submit(Map<String, String> changes) {
        Map<String, String> fields = new HashMap<>(Map.of("name", " orders ", "environments", "", "others",
                "shop, stock", "team", "payments", "members", "mira reader", "password", PASSWORD));
        fields.putAll(changes);
        browser.open("/console/onboarding");
        browser.submit("#onboarding", fields);
    }

    private List<String> outcomes(String within) {
        return browser.page().select(within + " .outcomes .push").eachText();
    }
}
