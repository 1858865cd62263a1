package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.console.browser.Browser;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccountPagesTest extends AdministrationTest {
    private static final String NEW = "a new long password";

    @Test
    void changesOnesOwnPassword() {
        browser.signIn("reader").open("/console/account");
        change("correct horse battery", NEW, NEW);

        assertThat(browser.location()).isEqualTo("/console/account");
        assertThat(browser.notice()).startsWith("Your password is changed, and your other sessions have ended.");
        assertThat(newBrowser().signIn("reader").status()).isEqualTo(401);
    }

    @Test
    void endsOnesOtherSessionsButNotThisOne() {
        Browser other = newBrowser().signIn("reader");
        browser.signIn("reader").open("/console/account");
        change("correct horse battery", NEW, NEW);

        browser.open("/console/tokens");
        assertThat(browser.location()).isEqualTo("/console/tokens");
        other.open("/console/tokens");
        assertThat(other.location()).startsWith("/console/sign-in");
    }

    @Test
    void asksForThePresentPassword() {
        browser.signIn("reader").open("/console/account");
        change("wrong", NEW, NEW);

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#current-error").text()).isEqualTo("This is not your current password.");
        assertThat(browser.page().select("#current").attr("aria-describedby")).isEqualTo("current-error");
        assertThat(newBrowser().signIn("reader").status()).isEqualTo(200);
    }

    @Test
    void wantsTheNewOneTwice() {
        browser.signIn("reader").open("/console/account");
        change("correct horse battery", NEW, "a new long pasword");

        assertThat(browser.page().select("#repeated-error").text()).isEqualTo("The new passwords do not match.");
    }

    @Test
    void saysThatTheNewOneIsTooShort() {
        browser.signIn("reader").open("/console/account");
        change("correct horse battery", "short", "short");

        assertThat(browser.page().select("#password-error").text()).startsWith("The password must have 12");
    }

    @Test
    void showsWhoIsSignedInAndTheShortcuts() {
        browser.signIn("reader").open("/console/account");

        assertThat(browser.page().select(".facts dd").eachText()).containsExactly("reader", "Reader",
                "read services and configuration");
        assertThat(browser.page().select("kbd").eachText()).contains("/", "g", "s", "c");
    }

    private void change(String current, String password, String repeated) {
        browser.submit("form[action=/console/account/password]",
                Map.of("current", current, "password", password, "repeated", repeated));
    }
}
