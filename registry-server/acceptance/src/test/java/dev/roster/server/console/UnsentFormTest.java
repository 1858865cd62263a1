package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** What was typed outlives its session, and is never carried out without another click. */
class UnsentFormTest extends ConsoleTest {
    private static final String TEXT = "a: \"<mine>\"\nb: 2";

    @Test
    void returnsToTheEditorWithTextAndComment() {
        publish("orders", "a: 1\n");
        signInAsAdmin();
        open("/editor?item=orders");
        browser.forget("ROSTER_CONSOLE");

        browser.submit("form:has(textarea)", Map.of("content", TEXT, "comment", "my reason"));
        assertThat(browser.status()).isEqualTo(401);
        assertThat(browser.page().text()).contains("Your input is kept");
        signInAgain("admin", "a slip of the finger");
        signInAgain("admin", adminPassword());

        assertThat(browser.page().select("textarea[name=content]").val()).isEqualToNormalizingNewlines(TEXT);
        assertThat(browser.page().select("[name=comment]").val()).isEqualTo("my reason");
        assertThat(browser.page().text()).contains("Nothing was changed yet");
        assertThat(browser.body()).doesNotContain(adminPassword());
        assertThat(send(here("/configs/orders")).body()).doesNotContain("mine");
    }

    @Test
    void offersAnyOtherFormAgainAlsoWhenTheTokenWasRevoked() {
        String name = user(namespace + "-admin", "admin");
        browser.signIn(name);
        open("/access/quota");
        send(asAdmin("/api/v1/users/" + name).DELETE());

        browser.submit("form:has(#items)", Map.of("items", "4711"));
        signInAgain("admin", adminPassword());
        assertThat(send(here("/quota")).body()).doesNotContain("4711");
        browser.press(browser.button("Send it again"), Map.of());

        assertThat(send(here("/quota")).body()).contains("4711");
    }

    @Test
    void offersAStaleFormAgainOnlyIfItIsOurs() {
        signInAsAdmin();
        call("PUT", "/applications/orders", "{}");
        String path = "/console/ns/" + namespace + "/applications" + "/orders";
        Map<String, String> form = Map.of("_csrf", "stale", "profiles", "billing");

        assertThat(browser.post(path, form).html()).doesNotContain("billing");
        assertThat(browser.with("Origin", "http://127.0.0.1:1").post(path, form).html()).doesNotContain("billing");
        assertThat(browser.with("Origin", "http://127.0.0.1:" + port()).post(path, form).text())
                .contains("Send it again");
        assertThat(browser.with("Sec-Fetch-Site", "same-site").post(path, form).html()).doesNotContain("billing");
        assertThat(browser.with("Sec-Fetch-Site", "same-origin").post(path, form).text()).contains("Send it again");
        assertThat(send(here("/applications")).body()).doesNotContain("billing");
    }

    @Test
    void keepsNoFormWithAPassword() {
        signInAsAdmin().open("/console/account");
        browser.forget("ROSTER_CONSOLE");

        browser.press(browser.button("Change password"),
                Map.of("current", "my secret", "password", "my secret", "repeated", "my secret"));

        assertThat(browser.location()).isEqualTo("/console/sign-in");
        assertThat(browser.body()).doesNotContain("my secret");
    }

    private void signInAgain(String name, String password) {
        browser.submit("form[action=/console/sign-in]", Map.of("username", name, "password", password));
    }
}
