package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.client.ApiCall;
import dev.roster.test.RosterProcess;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Two editors and a reader review a change. Each test begins with a change set of Eve's in review, in a new environment. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class ReviewIT {
    private static final String PUBLISHED = "greeting: Hi\nsize: 1\ncolour: red\ntimeout: 5s\n";
    private static final String DRAFT = PUBLISHED.replace("Hi", "Helo");

    private RosterProcess server;
    private Chromium chromium;
    private ConsoleBrowser eve;
    private ConsoleBrowser bob;
    private Caller admin;
    private int environments;
    private String here;
    private ChangeSet set;

    @BeforeAll
    void start() {
        chromium = new Chromium();
        server = RosterProcess.builder().startTimeout(Duration.ofMinutes(2)).build();
        admin = new Caller(server.start().awaitReady().client());
        eve = signIn("eve", "editor");
        bob = signIn("bob", "editor");
    }

    @AfterAll
    void stop() {
        try (var _ = server; var _ = chromium; var _ = eve; var _ = bob) {
            // Each is closed, even if another fails or was never opened.
        }
    }

    @BeforeEach
    void askForReview() {
        String namespace = "shop-" + ++environments;
        here = "/console/ns/" + namespace;
        admin = admin.in(namespace);
        admin.publish("orders", 0, PUBLISHED, "First");
        admin.publish("cart", 0, "size: 1\n", "First");
        admin.put("/publish-rules", Map.of("reviewRequired", true));
        Caller author = admin.as("eve");
        set = author.act(author.draft("Greeting of " + namespace, Map.of("orders", DRAFT)), "request_review");
    }

    @Test
    void theRequestOfAReviewerIsBesideTheDraft() {
        bob.open(here + "/changes/1");
        bob.page().fill("#comment", "Typo: Helo -> Hello.");
        bob.press("Reject");
        eve.open(here + "/changes/1?do=reopen");
        eve.press("Reopen 1 draft");
        eve.follow("Edit draft");

        assertThat(eve.main()).containsText("Typo: Helo -> Hello.");
        assertThat(eve.violations()).isEmpty();
    }

    @Test
    void theHomePageShowsWhatWaitsForTheUser() {
        admin.as("bob").act(set, Map.of("action", "reject", "comment", "Mind the spelling."));

        eve.open("/console");

        assertThat(eve.main()).containsText("Mind the spelling.");
        assertThat(eve.violations()).isEmpty();
        eve.follow(set.title());
        assertThat(eve.main()).containsText("bob rejected it");
    }

    @Test
    void aReaderCommentsWhileAReviewerHasThePageOpen() {
        bob.open(here + "/changes/1");
        try (ConsoleBrowser rita = signIn("rita", "reader")) {
            rita.open(here + "/changes/1");
            assertThat(rita.button("Comment")).isVisible();
            rita.field("Add a comment").fill("Support needs a day's notice.");
            rita.press("Comment");
            assertThat(rita.field("Add a comment")).isFocused();
        }

        bob.press("Approve 1 item");

        assertThat(bob.main()).containsText("Change set approved.");
        assertThat(bob.main()).containsText("Support needs a day's notice.");
        assertThat(bob.violations()).isEmpty();
    }

    @Test
    void aPublishedChangeSetKeepsItsDifferencesAndItsAuthor() {
        Caller reviewer = admin.as("bob");
        reviewer.act(reviewer.act(set, "approve"), "publish");

        eve.open(here + "/changes/1");
        assertThat(eve.row("greeting: Helo")).isVisible();
        assertThat(eve.violations()).isEmpty();

        eve.open(here + "/configs/orders/history");
        assertThat(eve.row("written by eve").locator("a[href$='/changes/1']")).isVisible();
    }

    @Test
    void anItemJoinsAChangeSetInReview() {
        eve.open(here + "/editor?item=cart");
        eve.write("size: 2\n");

        assertThat(eve.field("Change set")).containsText(set.title());
        eve.field("Change set").selectOption("1");
        eve.press("Ask for review");

        bob.open(here + "/changes/1");
        assertThat(bob.button("Approve 2 items")).isVisible();
    }

    @Test
    void twoEditsOfOneDraftMerge() {
        eve.open(here + "/editor?item=orders&set=1");
        bob.open(here + "/editor?item=orders&set=1");
        eve.write(DRAFT.replace("Helo", "Hello"));
        assertThat(eve.row("greeting: Hello")).isVisible();
        eve.press("Ask for review");

        bob.write(DRAFT.replace("5s", "9s"));

        assertThat(bob.main()).containsText("eve saved this draft");
        assertThat(bob.button("Merge their change")).isVisible();
        assertThat(bob.violations()).isEmpty();
        bob.press("Merge their change");
        bob.press("Ask for review");
        assertThat(admin.get("/change-sets/1/drafts/orders", ChangeSetDraft.class).content())
                .isEqualTo(DRAFT.replace("Helo", "Hello").replace("5s", "9s"));
    }

    @Test
    void thePageOffersWhatTheServerAllows() {
        eve.open(here + "/changes/1");

        assertThat(eve.button("Approve 1 item")).hasCount(0);
        assertThat(eve.button("Reject")).isVisible();
        eve.press("Reject");
        assertThat(eve.main()).containsText("Change set rejected.");
    }

    @Test
    void theEditorWarnsOfAPlainPassword() {
        eve.open(here + "/editor?item=cart");
        eve.write("spring.datasource.password: PlainPw-4411k\n");

        assertThat(eve.page().locator("#new-passwords")).containsText("spring.datasource.password");
    }

    @Test
    void theEditorAsksAboutANameWithAnExtension() {
        eve.open(here + "/editor");
        eve.field("Name").fill("payments.yml");
        eve.write("size: 1\n");

        assertThat(eve.main()).containsText("Did you mean “payments”?");
    }

    private ConsoleBrowser signIn(String user, String role) {
        admin.client().api()
                .tell(ApiCall.put("/users/{user}", user).body(Map.of("role", role, "password", Company.PASSWORD)));
        ConsoleBrowser console = chromium.window(server.address(), true);
        console.signIn(user, Company.PASSWORD);
        return console;
    }
}
