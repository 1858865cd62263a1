package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ChangeSet;
import dev.roster.console.browser.Browser;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages and the API say what will really become of a change set. Li writes it, and Bob reviews it. */
class ChangeSetOutlookPagesTest extends ChangesTest {
    private Browser li;
    private Browser bob;

    @BeforeEach
    void requireReview() {
        publish("orders", "a: 1\n");
        change("PUT", "/configs/orders", 1, "{'format':'yaml','content':'a: 2\\n'}");
        requireApprovals(1);
        li = editor("li");
        bob = editor("bob");
    }

    @Test
    void whatWasApprovedAsAGrayReleaseDoesNotReachAllClientsAtOnce() {
        ask("GRAY");
        as(bob, "/changes/1");
        String seenByReviewer = shown("#gray");
        push("Approve 1 item");

        assertThat(act("'publish'").body()).contains("submitted for review as a gray release");
        assertThat(act("'schedule','publishAt':'" + Instant.now().plus(Duration.ofDays(1)) + "'").statusCode())
                .isEqualTo(409);
        assertThat(seenByReviewer).contains("gray release");
        assertThat(tasks(li)).contains("You can start its gray release");
        as(li, "/changes/1");
        assertThat(shown(".button.primary")).isEqualTo("Start the gray release…");
        assertThat(offered()).doesNotContain("Publish 1 item", "Schedule 1 item");
        browser.click("Start the gray release…");
        assertThat(browser.page().select("input[name=compared]")).isNotEmpty();
        change("POST", "/configs/orders/gray-releases", 2, "{'changeSet':1,'steps':[{'instances':['a']}]}");
    }

    @Test
    void aGrayReleaseStaysOneUntilReviewIsRequestedWithoutIt() {
        ask("GRAY");
        act("'reopen'");
        act("'request_review'");
        act("'approve'");
        assertThat(act("'publish'").statusCode()).isEqualTo(409);

        act("'reopen'");
        as(li, "/changes/1");
        browser.page().select("input[name=gray]").removeAttr("checked");
        push("Ask for review");
        act("'approve'");
        assertThat(act("'publish'").statusCode()).isEqualTo(200);
    }

    @Test
    void skippingTheGrayReleaseIsAnEmergency() {
        ask("GRAY");
        act("'approve'");

        assertThat(act("'publish','emergency':'Payments are down'").statusCode()).isEqualTo(200);
        assertThat(stored("/configs/orders/versions")).contains("Payments are down");
    }

    @ParameterizedTest
    @CsvSource({"li,DELETE,users,deleted", "li,PUT,blocks,blocked", "bob,DELETE,users,deleted",
            "bob,PUT,blocks,blocked"})
    void aScheduleSaysAtOnceThatItWillFail(String who, String method, String path, String why) {
        ask("REVIEW");
        as(bob, "/changes/1");
        push("Approve 1 item");
        as(li, "/changes/1");
        push("Schedule 1 item", Map.of("at", LocalDate.now(ZoneOffset.UTC).plusDays(30) + "T06:00"));
        String user = namespace + "-" + who;

        assertThat(send(json(asAdmin("/api/v1/" + path + "/" + user), method, "{}")).statusCode()).isLessThan(300);

        browser = newBrowser();
        signInAsAdmin();
        open("/changes/1");
        assertThat(shown(".verdict")).startsWith("Will not be published at");
        assertThat(shown(".band.problem")).contains(user, why);
        open("");
        assertThat(shown("tr")).contains("will not be published", why);
        send(asAdmin("/api/v1/blocks/" + user).DELETE());
        assertThat(set().failure() == null).isEqualTo(why.equals("blocked"));
    }

    @Test
    void theHomePageSaysWhatKeepsAnApprovedChangeSetFromBeingPublished() {
        ask("REVIEW");
        act("'approve'");
        assertThat(tasks(li)).contains("Your change set is approved");

        call("PUT", "/configs/orders/schema", """
                {"schema":"{\\"properties\\":{\\"a\\":{\\"enum\\":[2,4]}}}"}""");
        assertThat(tasks(li)).contains("fails validation").doesNotContain("You can publish");

        change("PUT", "/configs/orders", 2, "{'format':'yaml','content':'a: 4\\n','emergency':'Down'}");
        assertThat(tasks(li)).contains("out of date").doesNotContain("You can publish");
    }

    @Test
    void anUndoThatAnotherUserHasDoneWaitsForNoReviewer() {
        as(li, "/undo?item=orders&version=2");
        browser.press(browser.page().selectFirst("main form[method=post] button"), Map.of());
        browser = newBrowser();
        signInAsAdmin();
        open("/undo?item=orders&version=2");
        String pending = shown(".band.pending");
        push("Undo now", Map.of("reason", "Down"));

        as(li, "/changes/1");
        assertThat(shown(".verdict")).startsWith("This change is already in effect.");
        assertThat(shown(".draft")).doesNotContain("would undo that", "Update draft");
        assertThat(shown(".button.primary")).isEqualTo("Abandon…");
        assertThat(tasks(li)).contains("already in effect");
        assertThat(tasks(bob)).doesNotContain("asks for a review", "already in effect");
        assertThat(pending).containsIgnoringCase("change set 1");
    }

    @Test
    void aFullConversationSaysSoAndBlocksNoDecision() {
        ask("REVIEW");
        for (int entries = 1; entries < 50; entries++) {
            assertThat(act("'comment','comment':'More'").statusCode()).isEqualTo(200);
        }

        assertThat(act("'comment','comment':'More'").body()).contains("takes no more comments");
        as(bob, "/changes/1");
        assertThat(shown("#history")).contains("takes no more comments");
        push("Reject", Map.of("comment", "Use 5."));
        assertThat(shown("#history")).contains("Use 5.");
        for (String action : new String[]{"'reopen'", "'request_review'", "'approve'", "'publish'"}) {
            assertThat(act(action).statusCode()).as(action).isEqualTo(200);
        }
    }

    @Test
    void aSecondReviewSaysWhichDraftsWereSavedAfterTheApproval() {
        ask("REVIEW");
        as(bob, "/changes/1");
        push("Approve 1 item");
        change("PUT", "/change-sets/1/drafts/cart?reopen=true", set().number(),
                "{'action':'publish','format':'yaml','content':'size: 1'}");
        act("'request_review'");

        as(bob, "/changes/1");
        assertThat(browser.page().select(".draft summary").eachText()).satisfiesExactly(
                cart -> assertThat(cart).contains("cart", "edited since the approval"),
                orders -> assertThat(orders).contains("orders", "as approved earlier"));
    }

    private void ask(String way) {
        as(li, "/editor?item=orders");
        browser.press(browser.page().getElementById("check"), Map.of("content", "a: 3\n"));
        browser.press(browser.page().getElementById("go-" + way), Map.of("way", way));
    }

    /** Acts as the first admin; the JSON has single quotes. */
    private HttpResponse<String> act(String action) {
        return send(json(here("/change-sets/1/actions").header("If-Match", "\"" + set().number() + "\""), "POST",
                ("{'action':" + action + "}").replace('\'', '"')));
    }

    private Browser editor(String name) {
        String user = user(namespace + "-" + name, "none");
        call("PUT", "/grants/user:" + user, "{\"grants\":[{\"role\":\"editor\"}]}");
        return newBrowser().signIn(user);
    }

    private void as(Browser user, String path) {
        browser = user;
        open(path);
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
