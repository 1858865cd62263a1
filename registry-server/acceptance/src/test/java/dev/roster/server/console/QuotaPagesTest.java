package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Grant;
import dev.roster.api.security.Quota;
import dev.roster.api.security.Role;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QuotaPagesTest extends AdministrationTest {
    private static final String PAGE = "/console/ns/shop/access/quota";
    private static final String FORM = "form[action=/console/ns/shop/access/quota]";

    @Test
    void limitsANamespace() {
        browser.signIn("admin").open("/console/ns/shop/access");
        browser.click("Quota");
        assertThat(browser.page().select("#items").val()).isEmpty();

        browser.submit(FORM, Map.of("items", " 500 "));
        assertThat(browser.notice()).isEqualTo("Quota saved.");
        assertThat(browser.page().select("#items").val()).isEqualTo("500");
        assertThat(admin.grants().quota("shop")).isEqualTo(new Quota(null, 500, null, null));

        browser.submit(FORM, Map.of("items", ""));
        assertThat(admin.grants().quota("shop")).isEqualTo(new Quota(null, null, null, null));
    }

    @Test
    void keepsTheLimitsOfKeysWhenAnotherIsChanged() {
        browser.signIn("admin").open(PAGE);
        browser.submit(FORM, Map.of("keys", "1000", "keyBytes", "4294967296"));

        browser.submit(FORM, Map.of("items", "5"));

        assertThat(admin.grants().quota("shop")).isEqualTo(new Quota(null, 5, null, null, 1000, 1L << 32));
    }

    @Test
    void saysWhatIsWrong() {
        browser.signIn("admin").open(PAGE);
        browser.submit(FORM, Map.of("instances", "20", "streams", "-1"));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("#streams-error").text()).startsWith("Enter a whole number from 1");
        assertThat(browser.page().select("#instances").val()).isEqualTo("20");
        assertThat(admin.grants().quota("shop").instances()).isNull();
    }

    @Test
    void showsItToAdminsOfTheNamespace() {
        addUser("eve", Role.NONE);
        putGrants("shop", "user:eve", List.of(new Grant(Role.ADMIN)));
        browser.signIn("eve").open(PAGE);

        assertThat(browser.page().select("#items[readonly]")).hasSize(1);
        assertThat(browser.page().select(FORM + " button")).isEmpty();
        assertThat(newBrowser().signIn("mira").open(PAGE).select("#items")).isEmpty();
    }
}
