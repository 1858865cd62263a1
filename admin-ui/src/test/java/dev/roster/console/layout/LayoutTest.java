package dev.roster.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.console.fake.PageTest;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LayoutTest extends PageTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"zh-CN,zh;q=0.9,en;q=0.8|zh|登录", "zh-Hant-TW|zh|登录", "en-GB|en|Sign in",
            "de,fr;q=0.5|en|Sign in", "de,zh;q=0.5|zh|登录", "not a language!|en|Sign in"})
    void speaksTheLanguageOfTheBrowser(String accepted, String language, String title) {
        browser.with("Accept-Language", accepted).open("/console/sign-in");

        assertThat(browser.page().selectFirst("html").attr("lang")).isEqualTo(language);
        assertThat(browser.page().title()).isEqualTo(title + " · Roster");
    }

    @Test
    void speaksTheLanguageThatWasChosen() {
        browser.with("Accept-Language", "en").open("/console/sign-in?to=/console/tokens");
        browser.press(browser.button("中文"), Map.of());
        assertThat(browser.location()).isEqualTo("/console/sign-in?to=/console/tokens");
        assertThat(browser.page().title()).isEqualTo("登录 · Roster");

        browser.signIn("reader").open("/console/tokens");
        assertThat(browser.page().select("h1").text()).isEqualTo("令牌");
        browser.press(browser.button("English"), Map.of());
        assertThat(browser.location()).isEqualTo("/console/tokens");
        assertThat(browser.page().select("h1").text()).isEqualTo("Tokens");
    }

    @Test
    void keepsTheThemeThatWasChosen() {
        browser.signIn("reader");
        assertThat(browser.page().selectFirst("html").attr("data-theme")).isEqualTo("auto");

        browser.press(browser.button("Dark"), Map.of());

        assertThat(browser.page().selectFirst("html").attr("data-theme")).isEqualTo("dark");
        assertThat(browser.button("Dark").attr("aria-pressed")).isEqualTo("true");
        browser.press(browser.button("Auto"), Map.of());
        assertThat(browser.page().selectFirst("html").attr("data-theme")).isEqualTo("auto");
        assertThat(browser.cookies()).doesNotContainKey("ROSTER_THEME");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"><script>", "tr", "zh;evil"})
    void takesNoOtherLanguageOrTheme(String value) {
        browser.open("/console/sign-in");
        String csrf = browser.page().select("input[name=_csrf]").first().val();
        browser.post("/console/preferences", Map.of("_csrf", csrf, "language", value, "theme", value));
        browser.follow();

        assertThat(browser.page().selectFirst("html").attr("lang")).isEqualTo("en");
        assertThat(browser.page().selectFirst("html").attr("data-theme")).isEqualTo("auto");
    }

    @Test
    void leadsFromPreferencesToPagesOfTheConsoleOnly() {
        browser.open("/console/sign-in");
        browser.pressOnly(browser.button("Dark"), Map.of("to", "https://evil.example/"));
        assertThat(browser.header("Location")).isEqualTo("/console");

        browser.open("/console/sign-in");
        browser.pressOnly(browser.button("Dark"), Map.of("to", "/console/sign-in\\evil"));
        assertThat(browser.header("Location")).isEqualTo("/console");
    }

    @Test
    void showsTimesInTheZoneThatWasChosen() {
        browser.signIn("reader").open("/console/account");
        assertThat(browser.page().text()).contains("It is 2026-11-21 09:30:00 UTC now.");

        browser.press(browser.button("Use this zone"), Map.of("zone", "Asia/Shanghai"));
        browser.press(browser.button("中文"), Map.of());
        assertThat(browser.page().text()).contains("2026-11-21 17:30:00 UTC+08:00");

        browser.press(browser.button("使用此时区"), Map.of("zone", "Nowhere/At all"));
        assertThat(browser.page().text()).contains("2026-11-21 09:30:00 UTC。");
    }

    @Test
    void hasValidFormsHoweverMuchStandsBeforeThem() {
        IntStream.range(0, 1000).forEach(i -> server.namespaces.add("team-" + i));
        browser.signIn("reader");

        browser.press(browser.button("Dark"), Map.of());

        assertThat(browser.status()).isEqualTo(200);
    }

    @Test
    void offersFewOfManyNamespacesAndPagesThroughTheRest() {
        IntStream.range(0, 1000).forEach(i -> server.namespaces.add("team-" + i));
        browser.signIn("reader").open("/console/ns/team-999");

        assertThat(browser.page().select(".switcher li a").eachText()).hasSize(32).endsWith("team-999",
                "Show all 1,001");
        assertThat(browser.click("Show all 1,001").select("#namespaces tbody tr")).hasSize(100);
        assertThat(browser.open("/console/namespaces?from=5000").select("#namespaces tbody th").eachText())
                .containsExactly("team-999");
    }

    @Test
    void remembersTheNamespace() {
        server.namespaces.add("staging");
        browser.signIn("reader").open("/console/ns/staging");
        browser.open("/console/tokens");
        assertThat(browser.page().select(".switcher-value").text()).isEqualTo("staging");

        browser.open("/console");
        assertThat(browser.link("Overview of staging").attr("href")).isEqualTo("/console/ns/staging");
    }

    @Test
    void switchesBetweenNamespacesAndStaysInTheArea() {
        server.namespaces.add("staging");
        browser.signIn("admin").open("/console/ns/default/access");

        assertThat(browser.page().select(".switcher li a").eachText()).containsExactly("default", "staging");
        browser.click("staging");
        assertThat(browser.location()).isEqualTo("/console/ns/staging/access");

        browser.press(browser.button("Go"), Map.of("name", "not-there-yet"));
        assertThat(browser.page().select("h1").text()).isEqualTo("No such environment");
        assertThat(browser.page().select(".switcher li a").eachText()).containsExactly("default", "staging");
    }

    @Test
    void refusesANamespaceThatCannotBe() {
        browser.signIn("reader").open("/console/namespaces");
        browser.press(browser.button("Go"), Map.of("name", "<b>Not</b>"));

        assertThat(browser.location()).isEqualTo("/console/namespaces");
        assertThat(browser.notice()).startsWith("“<b>Not</b>” is not a valid environment name");
        assertThat(browser.page().select(".notice b")).isEmpty();
    }

    @Test
    void leadsThoseWithGrantsAloneToWhatIsTheirs() {
        server.namespaces.add("shop");
        server.namespaces.add("stock");
        server.addUser("eve", Role.NONE, "correct horse battery");
        server.grant("eve", "shop", new Grant(Role.READER, Kind.SERVICES, "orders"));
        server.grant("eve", "tools", new Grant(Role.EDITOR, Kind.ITEMS, "probe-*"));

        browser.signIn("eve");
        assertThat(browser.link("Overview of shop").attr("href")).isEqualTo("/console/ns/shop");
        assertThat(browser.page().select(".switcher li a").eachText()).containsExactly("shop", "tools");
        assertThat(browser.page().select(".switcher form")).as("all others are closed").isEmpty();
        assertThat(browser.page().select(".nav a").eachText()).containsExactly("Applications", "Activity",
                "Administration");
        assertThat(browser.page().select(".context a").eachText()).contains("Services");
        assertThat(browser.click("Administration").select("main a").eachText()).containsExactlyInAnyOrder(
                "Environments",
                "Tokens", "API explorer");
        assertThat(browser.page().select(".me-role").text()).isEqualTo("Access per environment");

        browser.open("/console/ns/tools");
        assertThat(browser.page().select("nav a").eachText()).contains("Configuration").doesNotContain("Services");
        assertThat(browser.open("/console/account").select("table").text()).contains("tools Editor on items probe-*");
    }

    @Test
    void saysWhatIsMissingAndWhoCanGiveIt() {
        server.addUser("eve", Role.NONE, "correct horse battery");
        server.grant("eve", "shop", new Grant(Role.READER));
        browser.signIn("eve").open("/console/ns/stock");
        assertThat(browser.status()).isEqualTo(403);
        assertThat(browser.page().select("main").text()).contains("You need: Reader in the whole environment",
                "An admin of the environment stock can grant it.");
        assertThat(browser.open("/console").select(".switcher-value").text()).isEqualTo("shop");
    }

    @Test
    void followsRightsWhileASessionGoesOn() {
        server.addUser("eve", Role.NONE, "correct horse battery");
        server.grant("eve", "shop", new Grant(Role.ADMIN));
        browser.signIn("eve");
        assertThat(browser.click("Administration").select("main a").eachText()).contains("Access");

        server.grant("eve", "shop", new Grant(Role.READER));

        assertThat(browser.click("Administration").select("main a").eachText()).contains("Policies")
                .doesNotContain("Access");
    }
}
