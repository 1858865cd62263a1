package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.console.browser.Browser;
import dev.roster.console.layout.Texts;
import dev.roster.server.problem.ProblemKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds for the pages of all subjects. */
class FramePagesTest extends ConsoleTest {

    @Test
    void staysInEachAreaWhenAnotherNamespaceIsChosen() {
        signInAsAdmin();
        open("");
        List<String> areas = browser.page().select("[data-shortcut][href^=/console/ns/]").eachAttr("href");
        assertThat(areas).hasSizeGreaterThan(5);

        for (String area : areas) {
            assertThat(browser.open(area).select("[aria-current=page]").eachAttr("href"))
                    .contains(area.replaceFirst("(rules|stores|access|applications)$", "administration"));
            browser.press(browser.button("Go"), Map.of("name", "not-there-yet"));

            assertThat(browser.location()).isEqualTo(area.replace(namespace, "not-there-yet"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",\"kind\":\"services\",\"name\":\"a\"", ",\"kind\":\"items\",\"name\":\"a*\"",
            ",\"kind\":\"keys\",\"name\":\"a*\"", ",\"kind\":\"kv\",\"name\":\"/a/*\""})
    void offersOnlyEntriesThatOpen(String things) {
        browser.signIn(userWith("{\"role\":\"reader\"" + things + "}"));

        for (String entry : browser.page().select(".nav a, [data-shortcut]").eachAttr("href")) {
            browser.open(entry);
            assertThat(browser.status()).as(entry).isEqualTo(200);
        }
    }

    @Test
    void marksWhereOneIsAndSaysWhichRightIsMissing() {
        browser.signIn(userWith("{\"role\":\"editor\",\"kind\":\"items\",\"name\":\"probe-*\"}"));
        open("/configs");
        browser.open(browser.page().selectFirst("main a[href$=/editor]").attr("href"));

        assertThat(browser.page().select(".nav [aria-current=page]").eachText()).containsExactly("Configuration");
        assertThat(browser.page().select("a.skip-link").attr("href")).isEqualTo("#main");
        assertThat(browser.page().select("main#main")).hasSize(1);
        open("/editor?item=orders");
        assertThat(browser.page().select(".problem-detail").text()).isEqualTo("You need: Editor on the item orders");
    }

    @Test
    void showsMarksThatReorderTextButLeavesThemInFields() {
        call("PUT", "/configs/orders", "{\"format\":\"text\",\"content\":\"a\\u202Eb\",\"comment\":\"<i>\\u202Etxt\"}");
        signInAsAdmin();

        open("");
        assertThat(browser.page().text()).contains("<i>[U+202E]txt").doesNotContain("\u202E");
        open("/editor?item=orders");
        assertThat(browser.page().select("textarea[name=content]").val()).isEqualTo("a\u202Eb");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%ff", "a%2Fb", "/x", "a;b", "a%5Cb", "a%25b", "%2e%2e/x"})
    void answersAMalformedAddressByAPage(String rest) {
        browser.open("/console/" + rest);

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.page().select("h1").text()).isEqualTo("Invalid address");
        assertThat(problem(send(get("/api/v1/" + rest).header("Accept", "text/html"))).code())
                .isEqualTo("malformed-request");
    }

    @Test
    void leadsToThatPageWhenNotEvenThePathIsKnown() {
        browser.get("/console/a%00b");

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.header("Refresh")).isEqualTo("0; url=/console/problem/address");
    }

    @Test
    void signingInAgainHelpsWherePagesAdviseIt() {
        String name = user(namespace + "-rising", "none");
        String items = "/console/ns/" + namespace + "/configs";
        browser.signIn(name);
        call("PUT", "/grants/user:" + name, "{\"grants\":[{\"role\":\"reader\"}]}");
        assertThat(browser.open(items).text()).contains("Sign in again");

        Browser again = newBrowser().signIn(name);
        again.open(items);
        assertThat(again.status()).isEqualTo(200);
    }

    @Test
    void translatesEveryRefusal() {
        for (ProblemKind kind : ProblemKind.values()) {
            assertThat(Texts.source().getMessage("refusal." + kind.code(), null, Locale.ENGLISH)).endsWith(".");
            assertThat(Texts.source().getMessage("refusal." + kind.code(), null, Locale.CHINESE))
                    .containsPattern("\\p{IsHan}");
        }
    }
}
