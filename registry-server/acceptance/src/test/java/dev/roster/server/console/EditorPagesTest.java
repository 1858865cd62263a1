package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigItem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checking, comparing and publishing a text, also when somebody else is faster. */
class EditorPagesTest extends EditingTest {

    @Test
    void allowsStylesByANewNonceOnEachPage() {
        open("/editor?item=orders");
        String first = browser.page().select("#editor-script").attr("nonce");
        open("/editor?item=orders");
        String second = browser.page().select("#editor-script").attr("nonce");

        assertThat(second).hasSize(24).isNotEqualTo(first);
        assertThat(browser.header("Content-Security-Policy"))
                .contains("; script-src 'self'; style-src 'self' 'nonce-" + second + "'; ").doesNotContain("unsafe");
    }

    @Test
    void showsDifferenceAndReachBeforeItPublishes() {
        report("orders-1");
        open("/editor?item=orders");
        assertThat(content()).isEqualTo(FIRST);
        assertThat(text("#go")).isEmpty();

        press("check", Map.of("content", MINE, "comment", "why"));

        assertThat(text("#verdict")).isEqualTo("1 line differs from version 1. It can be published.");
        assertThat(text("del, ins")).isEqualTo("b: 1 b: 2");
        assertThat(text("#effect")).contains("Read by 1 client: orders");
        assertThat(text("#go-PUBLISH")).isEqualTo("Publish 1 changed line to 1 client");
        assertThat(current().version()).isEqualTo(1);

        press("go-PUBLISH");

        assertThat(browser.location()).endsWith("/configs/orders");
        assertThat(browser.notice()).isEqualTo("“orders” is published as version 2.");
        assertThat(current()).extracting(ConfigItem::content, ConfigItem::comment, ConfigItem::publishedBy)
                .containsExactly(MINE, "why", "admin");
    }

    @Test
    void asksAboutANewItemThatIsNamedLikeAFile() {
        open("/editor");
        press("check", Map.of("name", "payments.yml", "content", MINE));
        assertThat(text("#extension-question")).startsWith("Did you mean “payments”?");

        press("go-PUBLISH");
        assertThat(text("#name-error")).startsWith("Nothing was published.");
        press("go-PUBLISH", Map.of("keptName", "payments.yml"));
        assertThat(browser.notice()).isEqualTo("“payments.yml” is published as version 1.");
    }

    @Test
    void namesThePropertiesThatChange() {
        edit("b: 2\nc: 3\n");
        assertThat(text("#effect dl")).isEqualTo("a 1 → not set b 1 → 2 c not set → 3");

        edit("# a comment\n" + FIRST);
        assertThat(text("#effect")).contains("No property changes.");
    }

    @Test
    void publishesNoTextThatWasNotCompared() {
        edit(MINE);

        press("go-PUBLISH", Map.of("content", "a: 1\nb: 3\n"));

        assertThat(current().version()).isEqualTo(1);
        assertThat(text("[role=alert]")).contains("nothing was submitted");
        assertThat(text("ins")).isEqualTo("b: 3");
        press("go-PUBLISH");
        assertThat(current().content()).isEqualTo("a: 1\nb: 3\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n\n  a: 1\n", "no: newline", "crlf: 1\r\nthroughout: 2\r\n", "mixed: 1\r\nends: 2\n", "",
            "a: x\t</textarea>&\"' 你好 \uD83D\uDE00 \u202E\n"})
    void changesNothingThatTheUserDidNotChange(String content) {
        publishMeanwhile(content);
        open("/editor?item=orders");

        press("check");

        assertThat(text("#verdict")).endsWith("There is nothing to publish.");
        assertThat(text("#go")).isEmpty();
    }

    @Test
    void keepsTheLineEndsOfTheItemAndShowsSidesBesideEachOther() {
        publishMeanwhile("a: 1\r\nb: 1\r\n");
        edit("a: 1\nb: <i>\n");

        press("side-by-side");

        assertThat(browser.page().select("table.split .changed td").eachText()).containsExactly("2", "b: 1␍", "2",
                "b: <i>␍");
        press("go-PUBLISH");
        assertThat(current().content()).isEqualTo("a: 1\r\nb: <i>\r\n");
    }

    @Test
    void showsMarkupAndExpressionsAsText() {
        String line = "c: x <b th:text=\"${7*7}\">[[${7*7}]]</b> &amp;";

        edit("b: 1\n" + line + "\n");

        assertThat(text("ins")).isEqualTo(line);
        assertThat(text("#verdict")).startsWith("2 lines differ");
    }

    @Test
    void publishesAChangeOfFormatAlone() {
        open("/editor?item=orders");
        press("check", Map.of("format", "TEXT"));
        assertThat(text("#difference .card-note")).isEqualTo("The format changes: YAML → Text");

        press("go-PUBLISH");

        open("/editor?item=orders");
        assertThat(value("#format [selected]")).isEqualTo("TEXT");
    }

    @Test
    void tellsWhereADocumentIsBrokenAtTheFirstStep() {
        open("/editor?item=orders");

        press("check", Map.of("content", "a: 1\nb: c: d\n", "comment", "why"));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(text("#content-error p")).startsWith("Line 2, column 5: mapping values");
        assertThat(text("#content-error pre")).contains("2 | b: c: d", "^");
        assertThat(browser.page().select("#content").attr("aria-invalid")).isEqualTo("true");
        assertThat(content()).isEqualTo("a: 1\nb: c: d\n");
        assertThat(value("#comment")).isEqualTo("why");
        assertThat(text("#go")).isEmpty();
    }

    @Test
    void tellsWhatTheSchemaRefusesAndWhatHasNoEffect() {
        call("PUT", "/configs/orders/schema", """
                {"schema": "{\\"properties\\": {\\"a\\": {\\"maximum\\": 5}}}"}""");

        edit("a: 6\nspring.profiles.active: eu\n");

        assertThat(text("#findings .down")).isEqualTo("Line 1, column 1: schema violation");
        assertThat(text("#findings .warning")).isEqualTo("Line 2, column 1: possible mistake");
        assertThat(text("#verdict")).endsWith("Fix the errors before publishing.");
        assertThat(text("#go")).isEmpty();
    }

    @Test
    void editsAroundASecretWithoutShowingIt() {
        publishMeanwhile("a: 1\npassword: \"{secret}hunter2\"\n");
        open("/editor?item=orders");

        press("check", Map.of("content", content().replace("a: 1", "a: 2")));

        assertThat(browser.body()).contains("1 secret, stored encrypted").doesNotContain("hunter2");
        press("go-PUBLISH");
        assertThat(current().version()).isEqualTo(3);
    }

    @Test
    void leavesNoOpenChangeSetWhenASecretIsRefusedAtItsNewPlace() {
        publishMeanwhile("password: \"{secret}hunter2\"\n");
        open("/editor?item=orders");

        press("check", Map.of("content", content().replace("password", "token")));

        assertThat(text("#into")).isEmpty();
        assertThat(content()).startsWith("token:");
        assertThat(text("main")).contains("Fix the errors before publishing", "not encrypted for this property");
        assertThat(text("#go")).isEmpty();
    }

    @Test
    void mergesWhatSomebodyPublishedAfterTheCheck() {
        edit(MINE);
        publishMeanwhile("a: 2\nb: 1\n");

        press("go-PUBLISH", Map.of("comment", "mine"));

        assertThat(browser.status()).isEqualTo(409);
        assertThat(text("#behind")).contains("admin published version 2", "merge without conflicts");
        assertThat(text("#theirs ins")).isEqualTo("a: 2");
        assertThat(content()).isEqualTo(MINE);
        press("check");
        assertThat(text("#go")).as("checking again settles nothing").isEmpty();

        press("merge");
        press("go-PUBLISH");

        assertThat(current()).extracting(ConfigItem::content, ConfigItem::comment).containsExactly("a: 2\nb: 2\n",
                "mine");
    }

    @Test
    void publishesNoMarksOfAConflictEvenWhereTheFormatAllowsThem() {
        edit(MINE);
        publishMeanwhile("a: 1\nb: 3\n");
        press("check", Map.of("format", "TEXT"));

        press("merge");

        assertThat(content()).isEqualTo("a: 1\n<<<<<<< yours\nb: 2\n======= theirs\nb: 3\n>>>>>>> end\n");
        assertThat(text("#content-error")).startsWith("Line 2, column 1: Merge conflict.");
        assertThat(text("#go")).isEmpty();
    }

    @Test
    void preselectsEncryptingANewPassword() {
        edit("password: hunter2\n");
        assertThat(text("#new-passwords")).contains("password");

        press("go-PUBLISH");

        assertThat(current().content()).startsWith("password: \"{cipher}");
    }

    @Test
    void listsAPasswordThatWasKeptPlainAndEncryptsItInOneStep() {
        edit("password: hunter2\n");
        press("check", Map.of("passwords", "plain"));
        press("go-PUBLISH");
        assertThat(current().content()).isEqualTo("password: hunter2\n");

        edit("password: '{secret}hunter2'\n");
        assertThat(text("#rotate")).contains("password", "older backups");
        open("");
        assertThat(text("#plain-passwords")).isEqualTo("1 item has passwords in plain text.");
        open("/plain-passwords");
        assertThat(text("#items")).contains("orders", "password").doesNotContain("hunter2");

        press("encrypt");

        assertThat(browser.notice()).contains("Rotate");
        assertThat(current().content()).doesNotContain("hunter2");
    }

    @Test
    void noticesThatItsTextIsPublishedAlready() {
        edit(MINE);
        publishMeanwhile(MINE);

        press("go-PUBLISH");

        assertThat(text("#verdict")).startsWith("The text is the same as version 2.");
    }

    @Test
    void noticesThatANewNameIsTaken() {
        open("/editor?name=orders");
        press("check", Map.of("content", "c: 1\n"));
        assertThat(text("#behind")).contains("already published an item with this name");

        press("overrule");

        assertThat(text("#difference del")).isEqualTo("a: 1 b: 1");
        assertThat(current().version()).isEqualTo(1);
    }

    @Test
    void publishesAnewWhatWasDeletedMeanwhile() {
        edit(MINE);
        deleteMeanwhile();
        press("go-PUBLISH");
        assertThat(text("#behind")).contains("was deleted");

        press("overrule");
        press("go-PUBLISH");

        assertThat(current()).extracting(ConfigItem::content, ConfigItem::version).containsExactly(MINE, 3L);
    }

    @Test
    void beginsWithAnEarlierVersion() {
        publishMeanwhile(MINE);

        open("/editor?item=orders&version=1");

        assertThat(content()).isEqualTo(FIRST);
        assertThat(text("#verdict")).startsWith("1 line differs from version 2.");
    }

    @Test
    void takesAMebibyteAndKeepsATextThatIsLarger() {
        String large = "# 你好\n".repeat(110_000);
        publishMeanwhile(large);

        edit(large + "#".repeat(100_000));
        assertThat(browser.status()).isIn(400, 413);
        assertThat(content()).hasSize(large.length() + 100_000);

        press("check", Map.of("content", large + "end: true\n"));
        assertThat(text("ins")).isEqualTo("end: true");
        press("go-PUBLISH");
        assertThat(current().content()).isEqualTo(large + "end: true\n");
    }

    @Test
    void asksForANameThatTheUserMayPublishUnder() {
        call("PUT", "/grants/user:" + user("cart-editor", "none"),
                "{\"grants\":[{\"role\":\"editor\",\"kind\":\"items\",\"name\":\"cart*\"}]}");
        browser = newBrowser().signIn("cart-editor");
        open("/editor");

        press("check", Map.of("name", " ", "content", MINE));
        assertThat(text("#name-error")).isEqualTo("Enter a name.");
        press("check", Map.of("name", "cart eu"));
        assertThat(text("#name-error")).startsWith("Letters, digits");
        assertThat(value("#name")).isEqualTo("cart eu");
        press("check", Map.of("name", "orders"));
        assertThat(browser.status()).isEqualTo(403);
        assertThat(text("#name-error")).contains("not under this name");

        press("check", Map.of("name", "cart-eu"));
        assertThat(value("[name=way][disabled]")).isEqualTo("GRAY");
        assertThat(text("ins")).isEqualTo("a: 1 b: 2");
        press("go-PUBLISH");
        assertThat(browser.notice()).isEqualTo("“cart-eu” is published as version 1.");
    }

    @Test
    void refusesReaders() {
        browser = newBrowser().signIn(user("items-reader", "reader"));

        for (String page : List.of("/editor?item=orders", "/editor/steps?item=orders&set=1", "/configs/orders/delete",
                "/configs/orders/undelete", "/configs/orders/rollback?to=1")) {
            open(page);
            assertThat(browser.status()).as(page).isEqualTo(403);
        }
        browser.post("/console/ns/" + namespace + "/editor/submit",
                Map.of("_csrf", value("[name=_csrf]"), "name", "orders", "base", "1"));
        assertThat(text("h1")).isEqualTo("Access denied");
    }

    @Test
    void refusesAFormWithoutAVersion() {
        open("/editor");
        String token = value("[name=_csrf]");

        press("check", Map.of("name", "x", "base", "one"));
        assertThat(browser.status()).isEqualTo(400);
        browser.post("/console/ns/" + namespace + "/editor", Map.of("_csrf", token));
        assertThat(browser.status()).isEqualTo(400);
    }
}
