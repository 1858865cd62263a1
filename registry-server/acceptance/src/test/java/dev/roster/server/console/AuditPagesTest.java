package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.web.Audited;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.jsoup.nodes.Document;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.MessageSource;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

class AuditPagesTest extends ConsoleTest {

    /** One without the entry of its creation. */
    @BeforeEach
    void useAnUntouchedNamespace() {
        namespace += "-log";
    }

    @Test
    void showsWhatChangedAndWhatWasRefused() {
        publish("orders", "a: 1\n");
        register("orders", "a", "");
        send(json(here("/configs/broken"), "PUT", "{\"format\":\"json\",\"content\":\"{\"}"));

        openWhenItHas("invalid-document");

        assertThat(browser.page().select(".verdict").text()).startsWith("Intact:");
        assertThat(browser.page().select(".changes").text()).contains("none → version 1").doesNotContain("sha256");
        browser.open(browser.page().select(".facet a:contains(Configuration)").attr("href"));
        assertThat(deeds()).containsExactly("Publish " + namespace + " / broken", "Publish " + namespace + " / orders");
        browser.click("Rejected");
        browser.click("Last hour");
        assertThat(deeds()).containsExactly("Publish " + namespace + " / broken");
        browser.press(browser.button("Verify again"), Map.of());
        assertThat(browser.notice()).contains("has the hash");
        assertThat(deeds()).hasSize(1);
        browser.press(browser.button("Filter"), Map.of("to", "2001-01-01T00:00"));
        assertThat(deeds()).isEmpty();
    }

    @Test
    void showsOnlyWhatDiffersBeforeAndAfter() {
        register("orders", "a", "");
        signInAsAdmin();
        open("/services/orders/actions?do=drain&ids=a");
        browser.submit("main form[method=post]", Map.of("reason", "ticket 4711"));
        browser = newBrowser();

        openWhenItHas("instance.change");

        assertThat(browser.page().select(".changes").eachText()).contains("a up → draining ticket 4711");
    }

    @Test
    void hasNoEntryForAPreviewAndNamesAnUndoAndARemoval() {
        publish("orders", "a: 1\n");
        register("orders", "a", "");
        call("POST", "/config-undos", "{\"versions\": {\"orders\": [1]}, \"preview\": true}");
        call("DELETE", "/configs/orders?preview=true", "");
        call("POST", "/config-undos", "{\"versions\": {\"orders\": [1]}}");
        call("POST", "/instances/actions", "{\"action\":\"remove\",\"service\":\"orders\",\"ids\":[\"a\"]}");

        openWhenItHas("instance.change");

        assertThat(deeds()).contains("Undo " + namespace, "Remove instance " + namespace + " / orders / a")
                .noneMatch(deed -> deed.contains("review"));
    }

    @Test
    void hasWordsForEveryActionOfTheApi(@Autowired RequestMappingHandlerMapping requestMappingHandlerMapping,
            @Autowired MessageSource texts) {
        assertThat(requestMappingHandlerMapping.getHandlerMethods().values().stream()
                .flatMap(method -> Stream.ofNullable(method.getMethodAnnotation(Audited.class))).map(Audited::value)
                .filter(action -> texts.getMessage("audit.action." + action, null, null, Locale.ENGLISH) == null))
                .isEmpty();
    }

    @Test
    void tellsRequestApprovalAndPublicationApart() {
        call("POST", "/change-sets", "{\"title\":\"Timeouts\"}");
        var draft = send(json(here("/change-sets/1/drafts/orders").header("If-Match", "\"1\""), "PUT",
                "{\"action\":\"publish\",\"format\":\"yaml\",\"content\":\"a: 1\"}"));
        assertThat(draft.statusCode()).as(draft.body()).isLessThan(300);
        assertThat(act(2, "request_review")).isEqualTo(200);
        assertThat(act(1, "approve")).as("a rejected attempt has its step too").isBetween(400, 499);
        assertThat(act(3, "reopen")).isEqualTo(200);
        assertThat(act(4, "publish")).isEqualTo(200);

        // A rejected request is stored later than a change, so the order is not fixed.
        openWhenItHas("Publish change set", "Approve change set");

        assertThat(deeds()).map(deed -> deed.substring(0, deed.indexOf(" " + namespace))).containsExactlyInAnyOrder(
                "Create change set", "Save draft", "Request review", "Approve change set", "Reopen change set",
                "Publish change set");
        assertThat(browser.page().select(".changes").text()).contains("open → in review", "0 drafts → 1 draft")
                .doesNotContain("1 drafts");
    }

    @Test
    void namesSigningInAndOut() {
        browser.signIn(user("audit-visitor", "reader")).open("/console/tokens");
        browser.submit("form[action=/console/tokens]",
                Map.of("description", "console", "password", "correct horse battery"));
        browser.press(browser.button("Sign out"), Map.of());
        browser = newBrowser();
        signInAsAdmin();

        await().atMost(PATIENCE).untilAsserted(() -> {
            browser.open("/console/audit?what=access&user=audit-visitor");
            assertThat(deeds()).containsExactlyInAnyOrder("Sign out", "Issue token console", "Sign in",
                    "Sign in: issue session token console");
        });
    }

    private int act(int seen, String action) {
        return send(json(here("/change-sets/1/actions").header("If-Match", "\"" + seen + "\""), "POST",
                "{\"action\":\"" + action + "\"}")).statusCode();
    }

    @Test
    void keepsTheFilterOnOlderPages() {
        IntStream.rangeClosed(100, 200).forEach(number -> call("PUT", "/semaphores/s" + number, "{\"limit\":1}"));

        openWhenItHas("s200");

        assertThat(deeds()).hasSize(100);
        browser.click("Older entries");
        assertThat(deeds()).singleElement().asString().startsWith("Set permits " + namespace);
    }

    @Test
    void exportsWhatTheFilterFindsInCellsOfText() throws Exception {
        String formula = "=1+1&\"<b>_x0041_\"";
        call("PUT", "/counters/invoices?reason=" + URLEncoder.encode(formula, StandardCharsets.UTF_8), "{\"value\":1}");
        openWhenItHas(formula);

        Document sheet = sheet(Downloads.save(browser, "Download as spreadsheet"));

        assertThat(sheet.select("row")).hasSize(2);
        assertThat(sheet.select("c").eachAttr("t")).containsOnly("inlineStr");
        assertThat(sheet.select("c").eachText()).contains("counter.set", "=1+1&\"<b>_x005F_x0041_\"");
    }

    @Test
    void answersAnExportThatIsRefusedWithAPage() {
        signInAsAdmin().open("/console/audit/export?target=" + "x".repeat(201));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(browser.header("Content-Disposition")).isEmpty();
    }

    @Test
    void isForAdminsOfAllNamespaces() {
        call("PUT", "/grants/user:" + user("audit-local", "reader"), "{\"grants\":[{\"role\":\"admin\"}]}");
        browser.signIn("audit-local");

        for (String page : List.of("/console/audit", "/console/audit/export")) {
            browser.open(page + "?namespace=" + namespace);
            assertThat(browser.status()).as(page).isEqualTo(403);
        }
    }

    private void openWhenItHas(String... texts) {
        signInAsAdmin();
        await("the leader adds entries to the chain").atMost(PATIENCE).untilAsserted(() -> assertThat(
                browser.open("/console/audit?namespace=" + namespace).select("tbody").text()).contains(texts));
    }

    private List<String> deeds() {
        return browser.page().select(".timeline th[scope=row]").eachText();
    }

    private static Document sheet(byte[] workbook) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(workbook))) {
            while (!zip.getNextEntry().getName().endsWith("sheet1.xml")) {
                zip.closeEntry();
            }
            return Parser.xmlParser().parseInput(new String(zip.readAllBytes(), StandardCharsets.UTF_8), "");
        }
    }
}
