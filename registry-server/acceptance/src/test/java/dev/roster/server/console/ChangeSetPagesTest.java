package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChangeSetPagesTest extends ChangesTest {
    private long number = 1;

    @BeforeEach
    void draftOne() {
        publish("orders", "timeout: 5s\n");
        call("POST", "/change-sets", "{\"title\":\"Longer time-outs\"}");
        draft("orders", 1, "timeout: 8s");
    }

    @Test
    void aUserWhoIsNewerThanTheRequestCanApprove() {
        requireApprovals(1);
        signInAsAdmin();
        open("/changes/1");
        push("Ask for review");

        signInAsEditorOf("orders");
        open("/changes/1");
        push("Approve 1 item");

        assertThat(offered()).contains("Publish 1 item");
    }

    @Test
    void explainsAHeldApprovalAndOffersToApproveAgain() {
        requireApprovals(1);
        act("request_review");
        signInAsEditorOf("orders");
        open("/changes/1");
        push("Approve 1 item");
        assertThat(send(json(asAdmin("/api/v1/blocks/" + namespace + "-granted"), "PUT", "{}")).statusCode())
                .isEqualTo(200);

        signInAs("editor");
        open("/changes/1");
        assertThat(shown("#reviews")).contains("Does not count. The reviewer is blocked.");
        assertThat(shown(".verdict")).startsWith("Needs 1 more approval. You can approve it.");
        assertThat(offered()).doesNotContain("Publish 1 item");
        push("Approve 1 item");

        assertThat(offered()).contains("Publish 1 item");
        send(asAdmin("/api/v1/blocks/" + namespace + "-granted").DELETE());
    }

    @Test
    void isApprovedByOneClickAndThenPublished() {
        requireApprovals(1);
        signInAsAdmin();
        open("/changes/1");
        assertThat(shown(".verdict"))
                .isEqualTo("Needs 1 approval. Review has not been requested yet. This change set changes 1 item.");
        push("Ask for review");
        assertThat(offered()).as("for its author").doesNotContain("Approve 1 item", "Publish 1 item");

        signInAs("editor");
        open("/changes");
        assertThat(shown(".verdict")).startsWith("1 change set is waiting for review.");
        browser.click("Longer time-outs");
        assertThat(shown(".verdict")).startsWith("Needs 1 more approval. You can approve it.");
        assertThat(shown(".diff del")).isEqualTo("timeout: 5s");
        assertThat(shown(".diff ins")).isEqualTo("timeout: 8s");
        push("Approve 1 item", Map.of("comment", "fits"));
        assertThat(shown("#reviews")).contains("changes-editor", "Approved");
        assertThat(shown("#history")).contains("changes-editor approved it", "fits");
        assertThat(browser.link("As a gray release…").attr("href")).endsWith("/editor/steps?item=orders&set=1");
        push("Publish 1 item");

        assertThat(shown("#published")).contains("orders version 2");
        assertThat(stored("/configs/orders")).contains("timeout: 8s");
    }

    @Test
    void approvesNothingThatTheReviewerHasNotSeen() {
        act("request_review");
        signInAs("editor");
        open("/changes/1");
        act("reopen");
        draft("orders", 1, "timeout: 80s");
        act("request_review");

        push("Approve 1 item", Map.of("comment", "fits"));

        assertThat(browser.status()).isEqualTo(412);
        assertThat(shown("[role=alert]")).startsWith("Nothing was done: admin updated this change set");
        assertThat(shown(".diff ins")).isEqualTo("timeout: 80s");
        assertThat(shown("#comment")).isEqualTo("fits");
        assertThat(stored("/change-sets/1")).contains("\"verdicts\":[]");
    }

    @Test
    void isRejectedReopenedEmptiedAndAbandoned() {
        act("request_review");
        signInAs("editor");
        open("/changes/1");
        push("Reject", Map.of("comment", "Too long.\nTry 6s."));
        assertThat(shown(".verdict")).startsWith("changes-editor rejected it.");
        browser.click("Reopen to edit…");
        push("Reopen 1 draft");
        browser.click("Remove…");
        push("Remove 1 draft");
        assertThat(shown(".verdict")).isEqualTo("No drafts yet.");
        browser.click("Abandon…");
        push("Abandon change set");

        open("/changes");
        assertThat(shown(".empty h2")).isEqualTo("No change sets in progress");
        browser.click("Finished 1");
        assertThat(browser.rows("#sets").getFirst()).startsWith("Longer time-outs 1", "Abandoned");
    }

    @Test
    void leadsAStaleDraftToTheEditorAndPublishesTheOtherAlone() {
        draft("cart", 0, "size: 1");
        change("PUT", "/configs/orders", 1, "{'format':'yaml','content':'timeout: 6s'}");
        signInAsAdmin();
        open("/changes/1");

        assertThat(shown(".verdict")).startsWith("1 draft is out of date and must be updated first.");
        assertThat(shown(".draft h2")).isEqualTo("orders cart");
        assertThat(offered()).doesNotContain("Publish 2 items");
        assertThat(browser.link("Update draft…").attr("href")).endsWith("/editor?item=orders&set=1");
        browser.click("Publish only this…");
        push("Publish 1 of 2 items");

        assertThat(stored("/configs/cart")).contains("size: 1");
        assertThat(shown(".draft h2")).isEqualTo("orders cart version 1");
    }

    @Test
    void showsWhatRollbacksDeletionsAndUndeletionsWouldDo() {
        publish("cart", "size: 1\n");
        publish("mail", "port: 25\n");
        change("DELETE", "/configs/mail", 1, "");
        change("PUT", "/configs/orders", 1, "{'format':'yaml','content':'timeout: 6s\\n'}");
        save("cart", "{'action':'delete','baseVersion':1}");
        save("mail", "{'action':'undelete','baseVersion':2}");
        save("orders", "{'action':'roll_back','baseVersion':2,'toVersion':1}");
        signInAsAdmin();
        open("/changes/1");

        assertThat(shown(".diff del")).isEqualTo("size: 1 timeout: 6s");
        assertThat(shown(".diff ins")).isEqualTo("port: 25 timeout: 5s");

        push("Publish 3 items");
        change("PUT", "/configs/orders", 3, "{'format':'yaml','content':'timeout: 7s\\n'}");
        open("/changes/1");
        assertThat(shown("#published del")).isEqualTo("size: 1 timeout: 6s");
        assertThat(shown("#published ins")).isEqualTo("port: 25 timeout: 5s");
    }

    @Test
    void showsThatASecretChangesButNotTheSecret() {
        publish("db", "password: '{secret}first-word'\n");
        draft("db", 1, "password: \\'{secret}second-word\\'");
        signInAsAdmin();
        open("/changes/1");

        assertThat(shown(".diff ins")).contains("{cipher}");
        assertThat(shown("*")).doesNotContain("first-word", "second-word");
        assertThat(offered()).contains("Publish 2 items");
    }

    @Test
    void isScheduledForATimeInTheFuture() {
        String day = LocalDate.now(ZoneOffset.UTC).plusDays(30).toString();
        signInAsAdmin();
        open("/changes/1");
        push("Schedule 1 item", Map.of("at", "2020-01-01T06:00"));
        assertThat(shown("[role=alert]")).startsWith("Choose a time in the future");
        assertThat(browser.page().select("#at").val()).isEqualTo("2020-01-01T06:00");

        push("Schedule 1 item", Map.of("at", day + "T06:00"));

        assertThat(shown(".verdict")).startsWith("Will be published automatically at " + day + " 06:00");
    }

    @Test
    void keepsItsTimeWhileItIsInReview() {
        requireApprovals(1);
        act("request_review");
        signInAs("editor");
        open("/changes/1");
        push("Schedule 1 item", Map.of("at", LocalDate.now(ZoneOffset.UTC).plusDays(30) + "T06:00"));
        assertThat(shown("#when")).contains("if approved by then");

        push("Approve 1 item");

        assertThat(shown(".verdict")).startsWith("Will be published automatically at");
    }

    @Test
    void waitsAfterAnEmergencyUntilSomebodyElseHasLookedAtIt() {
        requireApprovals(2);
        signInAsAdmin();
        open("/changes/1");
        browser.click("Publish without review…");
        push("Publish 1 item without review", Map.of("emergency", "Payments are down"));
        open("/changes");
        browser.click("1 version was published without review: see what changed");
        assertThat(shown("h2")).isEqualTo("orders version 2");
        assertThat(offered()).doesNotContain("Mark as reviewed");
        open("/configs/orders/history");
        assertThat(shown("tbody")).contains("Payments are down", "Awaiting review");

        signInAsEditorOf("orders");
        open("/emergencies");
        push("Mark as reviewed", Map.of("comment", "fine"));

        assertThat(browser.notice()).isEqualTo("Version 2 of “orders” marked as reviewed.");
        assertThat(shown("h2")).isEqualTo("Nothing to review");
        assertThat(stored("/configs/orders/versions")).contains("\"comment\":\"fine\"");
        open("/configs/orders/history");
        assertThat(shown("tbody")).contains("Reviewed afterwards by " + namespace);
        open("/changes");
        assertThat(shown(".band")).isEmpty();
    }

    @Test
    void offersNoUndoOfAGrayReleaseThatWasStopped() {
        change("POST", "/configs/orders/gray-releases", 1, "{'changeSet':1,'steps':[{'instances':['a']}]}");
        change("POST", "/configs/orders/gray-releases/2/actions", 1, "{'action':'abort'}");
        signInAsAdmin();

        open("/changes/1");

        assertThat(shown(".page-head")).contains("orders 2").doesNotContain("Undo");
    }

    @Test
    void comparesAnEmergencyWithWhatWasLiveBefore() {
        publish("cart", "size: 1\n");
        change("POST", "/configs/orders/gray-releases", 1, "{'changeSet':1,'steps':[{'instances':['a']}]}");
        change("POST", "/configs/orders/gray-releases/2/actions", 1, "{'action':'abort'}");
        requireApprovals(1);
        call("POST", "/config-changes",
                """
                {"emergency":"Payments are down","changes":[{"name":"cart","action":"delete","expectedVersion":1},
                  {"name":"orders","action":"publish","expectedVersion":1,"format":"yaml","content":"timeout: 9s"}]}""");
        signInAs("reader");
        open("/emergencies");
        assertThat(shown(".diff del")).isEqualTo("size: 1");

        browser.click("What changed");

        assertThat(shown(".diff del")).isEqualTo("timeout: 5s");
    }

    @Test
    void offersEverybodyWhatTheyMayDo() {
        requireApprovals(1);
        act("request_review");
        signInAs("reader");
        open("/changes/1?do=abandon");
        assertThat(shown(".diff ins")).isEqualTo("timeout: 8s");
        assertThat(offered()).containsExactly("Comment");

        signInAsEditorOf("orders");
        open("/changes/1");
        assertThat(offered()).contains("Approve 1 item").doesNotContain("Publish without review…");
    }

    @Test
    void beginsOneAndFindsItAgain() {
        signInAsEditorOf("cart");
        open("/changes");
        assertThat(shown("#sets")).as("what is about other items").isEmpty();
        push("Create change set", Map.of("title", " ", "description", "For the sale"));
        assertThat(browser.status()).isEqualTo(400);
        push("Create change set", Map.of("title", "Larger carts"));
        assertThat(shown(".written")).isEqualTo("For the sale");

        open("/changes?q=CARTS");
        assertThat(browser.rows("#sets")).hasSize(1);
        open("/changes?q=mail");
        assertThat(shown(".empty h2")).isEqualTo("No change set matches “mail”");
    }

    @Test
    void namesADraftThatALaterSchemaRefuses() {
        call("PUT", "/configs/orders/schema", """
                {"schema":"{\\"properties\\":{\\"timeout\\":{\\"const\\":\\"5s\\"}}}"}""");
        signInAsAdmin();
        open("/changes/1");

        assertThat(shown("#missing")).contains("1 draft fails validation");
        assertThat(shown(".draft .list")).contains("timeout");
        assertThat(offered()).contains("Edit draft").doesNotContain("Publish 1 item");
    }

    @Test
    void leadsToItsGrayReleaseWhichSaysWhyItRolledBack() {
        change("POST", "/configs/orders/gray-releases", 1, "{'changeSet':1,'steps':[{'instances':['a']}]}");
        call("PUT", "/config-reports/a",
                """
                {"items":[{"name":"orders","fetchedVersion":2,"appliedVersion":1,"errors":[{"message":"too long"}]}]}""");
        Awaitility.await().atMost(PATIENCE)
                .until(() -> stored("/configs/orders/gray-releases/2").contains("rolled_back"));
        signInAsAdmin();
        open("/changes/1");
        assertThat(shown(".verdict")).isEqualTo("Continued as a gray release: orders 2 · Rolled back");

        browser.click("orders 2");

        assertThat(shown(".verdict")).startsWith("Rolled back automatically: 1 client had errors");
    }

    @Test
    void spreadsManyDraftsOverPages() {
        IntStream.range(10, 30).forEach(i -> draft("item-" + i, 0, "a: 1"));
        signInAsAdmin();
        open("/changes/1");
        assertThat(shown(".pager")).startsWith("1 to 20 of 21");
        browser.click("Next page");
        assertThat(shown(".draft h2")).isEqualTo("orders");
    }

    private void draft(String item, long base, String line) {
        save(item, "{'action':'publish','baseVersion':" + base + ",'format':'yaml','content':'" + line + "\\n'}");
    }

    private void save(String item, String draft) {
        change("PUT", "/change-sets/1/drafts/" + item, number++, draft);
    }

    private void act(String action) {
        change("POST", "/change-sets/1/actions", number++, "{'action':'" + action + "'}");
    }
}
