package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Grant;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.Role;
import dev.roster.api.security.User;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserPagesTest extends AdministrationTest {
    private static final String WHEN = "3 minutes ago";

    @Test
    void listsUsers() {
        browser.signIn("admin").open("/console/users");

        assertThat(browser.rows("table").getFirst()).startsWith("admin you", "Admin", "none");
        assertThat(browser.rows("table")).hasSize(3).endsWith(
                List.of("mira", "Editor", "none", WHEN), List.of("reader", "Reader", "none", WHEN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/console/users", "/console/users/admin", "/console/users/admin?delete=true"})
    void areForAdminsOnly(String page) {
        browser.signIn("mira");
        assertThat(browser.click("Administration").select("main a").eachText()).doesNotContain("Users");

        browser.open(page);
        assertThat(browser.status()).isEqualTo(403);
    }

    @Test
    void createsAUserWhoCanSignIn() {
        browser.signIn("admin").open("/console/users");
        browser.submit("form[action=/console/users]",
                Map.of("name", " ada ", "role", "EDITOR", "password", "correct horse battery"));

        assertThat(browser.location()).isEqualTo("/console/users");
        assertThat(browser.notice()).isEqualTo("User “ada” created.");
        assertThat(newBrowser().signIn("ada").page().select(".me-role").text()).isEqualTo("Editor");
    }

    @Test
    void changesNobodyWhenANameIsTaken() {
        browser.signIn("admin").open("/console/users");
        browser.submit("form[action=/console/users]",
                Map.of("name", "mira", "role", "ADMIN", "password", "another password"));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#name-error").text()).startsWith("A user with this name already exists.");
        assertThat(browser.page().select("#password").val()).isEmpty();
        assertThat(newBrowser().signIn("mira").page().select(".me-role").text()).isEqualTo("Editor");
    }

    @Test
    void saysWhatIsWrongWithAField() {
        browser.signIn("admin").open("/console/users");
        browser.submit("form[action=/console/users]",
                Map.of("name", "No Name", "role", "EDITOR", "password", "correct horse battery"));
        assertThat(browser.page().select("#name-error").text()).contains("1 to 63 lower-case letters");
        assertThat(browser.page().select("#name").val()).isEqualTo("No Name");
        assertThat(browser.page().select("#role option[selected]").val()).isEqualTo("EDITOR");

        browser.submit("form[action=/console/users]", Map.of("name", "ada", "password", "short"));
        assertThat(browser.page().select("#password-error").text()).contains("12 to 200 characters");
    }

    @Test
    void changesRoleAndPassword() {
        browser.signIn("admin").open("/console/users");
        browser.click("reader");
        browser.press(browser.button("Change role"), Map.of("role", "EDITOR"));
        assertThat(browser.notice()).isEqualTo("Role of “reader” changed.");
        assertThat(browser.page().select("#role option[selected]").val()).isEqualTo("EDITOR");

        browser.press(browser.button("Set password"), Map.of("password", "short"));
        assertThat(browser.page().select("#password-error").text()).contains("12 to 200 characters");
        browser.press(browser.button("Set password"), Map.of("password", "a long enough password"));
        assertThat(browser.notice())
                .startsWith("Password of “reader” changed, and the user's console sessions ended.");
        assertThat(newBrowser().signIn("reader").status()).isEqualTo(401);
    }

    @Test
    void showsAndChangesWhoseSecretsAUserReads() {
        browser.signIn("admin").open("/console/users/mira");
        assertThat(browser.page().select("#secrets option[selected]").val()).isEqualTo("NONE");

        browser.press(browser.button("Change secret access"),
                Map.of("secrets", "SOME", "namespaces", " shop,stock  orders a "));
        assertThat(browser.notice()).isEqualTo("Secret access of “mira” changed.");
        assertThat(browser.page().select("#secrets option[selected]").val()).isEqualTo("SOME");
        assertThat(browser.page().select("#namespaces").val()).isEqualTo("a, orders, shop, stock");
        assertThat(browser.open("/console/users").select("tr:contains(mira) td").get(1).text())
                .isEqualTo("a orders shop and 1 more");

        browser.open("/console/users/mira");
        browser.press(browser.button("Change role"), Map.of("role", "READER"));
        assertThat(browser.page().select("#secrets option[selected]").val()).as("stays").isEqualTo("SOME");
        browser.press(browser.button("Change secret access"), Map.of("secrets", "ALL", "namespaces", ""));
        assertThat(browser.open("/console/users").select("tr:contains(mira) td").get(1).text())
                .isEqualTo("all environments");
    }

    @Test
    void saysWhatIsWrongWithARightToReadSecrets() {
        browser.signIn("admin").open("/console/users/mira");
        browser.press(browser.button("Change secret access"), Map.of("secrets", "SOME", "namespaces", " , "));
        assertThat(browser.page().select("#namespaces-error").text()).startsWith("Enter at least one environment");
        assertThat(browser.page().select("#password-error")).isEmpty();

        browser.press(browser.button("Change secret access"), Map.of("secrets", "ALL", "namespaces", "shop"));
        assertThat(browser.page().select("#namespaces-error").text()).startsWith("Select “Specific environments”");
        assertThat(browser.page().select("#namespaces").val()).as("what was typed is kept").isEqualTo("shop");

        browser.press(browser.button("Change secret access"), Map.of("secrets", "SOME", "namespaces", "No Name!"));
        assertThat(browser.page().select("#namespaces-error").text()).contains("1 to 63 lower-case letters");
        assertThat(browser.open("/console/users").select("tr:contains(mira) td").get(1).text()).isEqualTo("none");
    }

    @Test
    void letsOnlyAdminsGiveTheRightToReadSecrets() {
        browser.signIn("mira").open("/console/tokens");
        String token = browser.page().select("input[name=_csrf]").val();

        browser.post("/console/users/mira", Map.of("secrets", "ALL", "_csrf", token));

        assertThat(browser.status()).isEqualTo(403);
    }

    @Test
    void deletesAfterAConfirmation() {
        browser.signIn("admin").open("/console/users/reader");
        browser.click("Delete…");
        browser.press(browser.button("Delete user"), Map.of());

        assertThat(browser.notice()).isEqualTo("User “reader” deleted.");
        assertThat(browser.rows("table")).hasSize(2);
    }

    @Test
    void keepsTheLastAdmin() {
        browser.signIn("admin").open("/console/users/admin");
        browser.press(browser.button("Change role"), Map.of("role", "READER"));
        assertThat(browser.notice()).startsWith("Nothing was changed: this is the only admin");

        browser.open("/console/users/admin?delete=true");
        assertThat(browser.page().select("main").text()).contains("This is your own account.");
        browser.press(browser.button("Delete user"), Map.of());
        assertThat(browser.notice()).startsWith("Nothing was changed: this is the only admin");
    }

    @Test
    void saysThatAUserDoesNotExist() {
        browser.signIn("admin").open("/console/users/nobody");
        assertThat(browser.status()).isEqualTo(404);
        assertThat(browser.page().select("h2").text()).isEqualTo("User not found");
    }

    @Test
    void refusesARoleThatDoesNotExist() {
        browser.signIn("admin").open("/console/users/reader");
        browser.press(browser.button("Change role"), Map.of("role", "ROOT"));

        assertThat(browser.status()).isEqualTo(400);
    }

    @Test
    void sendsAdminsToTheirAccountForTheirOwnPassword() {
        browser.signIn("admin").open("/console/users/admin");

        assertThat(browser.page().select("#password")).isEmpty();
        browser.click("Change your own password on the Account page");
        assertThat(browser.location()).isEqualTo("/console/account");
    }

    @Test
    void makesAUserWithoutARole() {
        browser.signIn("admin").open("/console/users");
        browser.submit("form[action=/console/users]",
                Map.of("name", "eve", "role", "NONE", "password", "correct horse battery"));

        assertThat(browser.rows("table")).anySatisfy(row -> assertThat(row).startsWith("eve", "None"));
        assertThat(newBrowser().signIn("eve").page().select("h2").text()).isEqualTo("You have no access yet");
    }

    @Test
    void showsWhatAUserWasGrantedWhere() {
        admin.grants().putGroup("payments", new GroupRequest(Role.READER, List.of("mira"), 0L));
        putGrants("shop", "group:payments", List.of(new Grant(Role.ADMIN)));
        putGrants("stock", "user:mira", List.of(new Grant(Role.EDITOR, Grant.Kind.ITEMS, "orders")));

        browser.signIn("admin").open("/console/users/mira");

        assertThat(browser.page().select(".card-note").text()).isEqualTo("Member of payments – Reader");
        assertThat(browser.rows("table")).containsExactly(
                List.of("stock", "Editor on the item orders", "mira user"),
                List.of("shop", "Admin in the whole environment", "payments group"));
        assertThat(browser.open("/console/users/reader").select(".card-empty").text())
                .isEqualTo("No grants in any environment.");
    }

    @Test
    void refusesAFormWithoutItsCsrfToken() {
        browser.signIn("admin");
        browser.post("/console/users", Map.of("name", "eve", "role", "ADMIN", "password", "correct horse battery"));

        assertThat(browser.status()).isEqualTo(403);
        assertThat(browser.page().select("h1").text()).isEqualTo("This form is no longer valid");
        assertThat(admin.security().users(ALL).items()).extracting(User::name)
                .doesNotContain("eve");
    }
}
