package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ChangeSet;
import dev.roster.console.browser.Browser;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Eve has asked for the review of a change set. Bob is another editor, and Rita a reader. */
class ConversationPagesTest extends ChangesTest {
    private static final String DRAFT = "a: 2\nb: 1\nc: 1\nd: 1\n";

    private Browser eve;
    private Browser bob;

    @BeforeEach
    void askForReview() {
        publish("orders", "a: 1\nb: 1\nc: 1\nd: 1\n");
        publish("cart", "size: 1\n");
        requireApprovals(1);
        eve = member("eve", "editor");
        bob = member("bob", "editor");
        as(eve, "/editor?item=orders");
        press("check", Map.of("content", DRAFT, "comment", "Pools"));
        press("go-REVIEW", Map.of());
    }

    @Test
    void theActivityShowsTheTimeOfAScheduleAsOtherTimes() {
        String day = LocalDate.now().plusDays(3).toString();
        as(eve, "/changes/1");
        push("Schedule 1 item", Map.of("at", day + "T12:00"));

        as(eve, "/activity");
        assertThat(shown("main")).contains("was scheduled", day + " 12:00").doesNotContain(day + "T12");
    }

    @Test
    void theHomePageFollowsWhoseTurnItIs() {
        assertThat(tasks(eve)).isEmpty();
        assertThat(tasks(bob)).contains("Pools", "eve asks for a review");

        as(bob, "/changes/1");
        push("Comment", Map.of("comment", "Why 2?"));
        assertThat(tasks(eve)).contains("It has a new comment.", "Why 2?");
        as(eve, "/changes/1");
        push("Comment", Map.of("comment", "For the sale."));
        assertThat(tasks(eve)).isEmpty();
        assertThat(tasks(bob)).contains("For the sale.");

        as(bob, "/changes/1");
        push("Reject", Map.of("comment", "Use 3."));
        assertThat(tasks(bob)).isEmpty();
        assertThat(tasks(eve)).contains("was rejected", "Use 3.");
        assertThat(shown("h1")).isEqualTo("1 thing needs attention");

        as(eve, "/changes/1?do=reopen");
        push("Reopen 1 draft");
        assertThat(shown("#request")).contains("bob", "Use 3.");
        assertThat(tasks(eve)).contains("was rejected");
        as(eve, "/editor?item=orders&set=1");
        assertThat(shown("#comments")).contains("bob rejected it", "Use 3.");
        press("go-REVIEW", Map.of("way", "REVIEW"));

        as(bob, "/changes/1");
        push("Approve 1 item");
        assertThat(tasks(eve)).contains("You can publish it");
        as(eve, "/changes/1");
        push("Publish 1 item");
        assertThat(shown("#history")).contains("Why 2?", "For the sale.", "Use 3.");
        assertThat(tasks(eve) + tasks(bob)).isEmpty();
    }

    @Test
    void aReaderCommentsWithoutDisturbingAReviewer() {
        as(bob, "/changes/1");
        Browser rita = member("rita", "reader");
        assertThat(tasks(rita)).isEmpty();
        as(rita, "/changes/1");
        push("Comment", Map.of("comment", "Mind the night job."));

        browser = bob;
        push("Approve 1 item");
        assertThat(shown("#history")).contains("Mind the night job.");

        browser = rita;
        push("Comment", Map.of("comment", " "));
        assertThat(browser.status()).isEqualTo(400);
        assertThat(shown("[role=alert]")).doesNotContain("in the meantime");
        push("Comment", Map.of("comment", "Thanks."));
        assertThat(set().status()).isEqualTo(ChangeSet.Status.APPROVED);
    }

    @Test
    void anEmergencyWaitsForAnotherEditor() {
        change("PUT", "/configs/cart", 1, "{'format':'yaml','content':'size: 2','emergency':'Carts fail'}");

        assertThat(tasks(bob)).contains("cart version 2", "admin published it without review");
        assertThat(tasks(member("rita", "reader"))).isEmpty();
        assertThat(stored("/emergency-publications")).contains("\"actions\":[]");
    }

    @Test
    void anItemThatJoinsNeedsANewApprovalByAUserWhoDidNotWriteIt() {
        as(bob, "/changes/1");
        push("Approve 1 item");

        as(bob, "/editor?item=cart");
        press("check", Map.of("content", "size: 2\n"));
        assertThat(shown("#into")).contains("1 Pools (Approved)");
        press("go-REVIEW", Map.of("into", "1"));

        assertThat(set().drafts()).hasSize(2);
        assertThat(set().status()).isEqualTo(ChangeSet.Status.IN_REVIEW);
        assertThat(set().verdicts()).isEmpty();
        assertThat(offered()).doesNotContain("Approve 2 items", "Publish 2 items");
    }

    @Test
    void aDraftThatIsRejectedCostsNoApproval() {
        as(bob, "/changes/1");
        push("Approve 1 item");
        ChangeSet before = set();

        assertThat(send(json(here("/change-sets/1/drafts/cart?reopen=true").header("If-Match", "*"), "PUT", """
                {"action":"publish","baseVersion":1,"format":"yaml","content":"a: '{Secret}x'"}""")).statusCode())
                .isEqualTo(400);

        assertThat(set()).isEqualTo(before);
    }

    @Test
    void twoEditsOfOneDraftMerge() {
        as(bob, "/editor?item=orders&set=1");
        // Eve takes back what the draft has changed, which a merge with the published version would lose.
        save(eve, "a: 1\nb: 2\nc: 1\nd: 1\n");

        browser = bob;
        press("check", Map.of("content", "a: 2\nb: 1\nc: 1\nd: 2\n"));
        assertThat(shown("#behind")).contains("eve saved this draft", "without conflicts");
        press("merge", Map.of());
        save(eve, "a: 1\nb: 3\nc: 1\nd: 1\n");
        browser = bob;
        press("go-REVIEW", Map.of("way", "REVIEW"));
        press("merge", Map.of());
        press("go-REVIEW", Map.of("way", "REVIEW"));

        assertThat(stored("/change-sets/1/drafts/orders")).contains("a: 1\\nb: 3\\nc: 1\\nd: 2\\n");
    }

    @Test
    void twoEditsOfOneLineOfADraftConflict() {
        as(bob, "/editor?item=orders&set=1");
        save(eve, DRAFT.replace("a: 2", "a: 3"));

        browser = bob;
        press("check", Map.of("content", DRAFT.replace("a: 2", "a: 4")));
        press("merge", Map.of());

        assertThat(shown("#content")).contains("a: 3", "a: 4", "<<<<<<< yours");
        assertThat(shown("#go")).isEmpty();
    }

    @Test
    void theConversationHasTheScheduledTime() {
        as(eve, "/changes/1");
        String day = LocalDate.now(ZoneOffset.UTC).plusDays(30).toString();
        push("Schedule 1 item", Map.of("at", day + "T06:00"));

        assertThat(shown("#history")).contains("eve scheduled it", day + " 06:00");
    }

    @Test
    void theApiListsTheActionsOfTheCaller() {
        assertThat(set().actions()).containsExactly("save_draft", "approve", "reject", "reopen",
                "publish_in_emergency", "schedule", "abandon", "comment");

        change("POST", "/change-sets/1/actions", set().number(), "{'action':'approve'}");
        assertThat(set().actions()).contains("publish").doesNotContain("approve", "publish_in_emergency");

        change("POST", "/change-sets/1/actions", set().number(), "{'action':'publish'}");
        assertThat(set().actions()).isEqualTo(List.of("comment"));
    }

    @Test
    void theApiCreatesNoChangeSetWithTwoDraftsOfAnItem() {
        String change = "{\"name\":\"cart\",\"action\":\"delete\",\"expectedVersion\":1}";

        assertThat(send(json(here("/change-sets"), "POST",
                "{\"title\":\"Twice\",\"changes\":[" + change + "," + change + "]}")).statusCode()).isEqualTo(400);
        assertThat(stored("/change-sets")).doesNotContain("Twice");
    }

    private Browser member(String name, String role) {
        String user = user(namespace + "-" + name, "none");
        call("PUT", "/grants/user:" + user, "{\"grants\":[{\"role\":\"" + role + "\"}]}");
        return newBrowser().signIn(user);
    }

    private void as(Browser user, String path) {
        browser = user;
        open(path);
    }

    private void save(Browser user, String content) {
        as(user, "/editor?item=orders&set=1");
        press("check", Map.of("content", content));
        press("go-REVIEW", Map.of("way", "REVIEW"));
    }

    private void press(String id, Map<String, String> fields) {
        assertThat(browser.page().getElementById(id)).as("#%s in: %s", id, shown("main")).isNotNull();
        browser.press(browser.page().getElementById(id), fields);
    }

    private String tasks(Browser user) {
        browser = user;
        browser.open("/console");
        return shown("#tasks");
    }

    private ChangeSet set() {
        return read(send(here("/change-sets/1")), ChangeSet.class);
    }
}
