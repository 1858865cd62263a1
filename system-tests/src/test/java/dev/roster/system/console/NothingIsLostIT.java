package dev.roster.system.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.roster.system.console.CompanyConsole.PRODUCTION;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Dialog;
import dev.roster.api.config.ConfigItem;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever comes between an editor and publishing, the text is kept and the pages lead on until it is live. */
@ResourceLock(CompanyConsole.LOCK)
@Tag("long")
class NothingIsLostIT {
    private static final String FIRST = "timeout: 5s\nhost: bank.internal\nport: 443\nretries: 1\n";
    private static final String MINE = FIRST.replace("5s", "8s");
    private static final String THEIRS = FIRST.replace("retries: 1", "retries: 2");
    private static final String BOTH = THEIRS.replace("5s", "8s");
    private static final String COMMENT = "the bank is slow";
    private static final String AUTHOR = "payments-team";

    @RegisterExtension
    static final CompanyConsole company = new CompanyConsole();

    private final String namespace = "trial-" + UUID.randomUUID().toString().substring(0, 8);
    private final String editor = "/console/ns/" + namespace + "/editor?item=bank";
    private final Caller api = company.api().in(namespace);

    @BeforeEach
    void publishFirstVersion() {
        api.publish("bank", 0, FIRST, "first version");
    }

    @ParameterizedTest(name = "script: {0}")
    @ValueSource(booleans = {true, false})
    void theSlowerOfTwoEditorsMergesTheChangeOfTheFaster(boolean script) {
        ConsoleBrowser slower = writeAndCompare(script);
        ConsoleBrowser faster = company.visit("checkout-team", editor, script);
        faster.write(THEIRS);
        faster.compare();
        publish(faster);

        publish(slower);

        assertThat(slower.main()).containsText("checkout-team published version 2");
        assertKept(slower);
        assertThat(live().content()).isEqualTo(THEIRS);
        slower.press("Merge their change");
        publish(slower);
        assertLive(BOTH);
    }

    @Test
    void aRestoredDraftKnowsTheVersionThatItWasMadeFrom() {
        ConsoleBrowser console = writeAndCompare(true);
        console.page().onDialog(Dialog::accept);
        console.follow("Cancel");
        assertThat(console.editor()).hasCount(0);
        api.publish("bank", 1, THEIRS, "one more try");

        console.open(editor);
        console.press("Restore it");

        assertThat(console.main()).containsText("your text is based on version 1");
        assertKept(console);
        console.press("Merge their change");
        publish(console);
        assertLive(BOTH);
    }

    @ParameterizedTest(name = "script: {0}")
    @ValueSource(booleans = {true, false})
    void anExpiredSessionReturnsToTheSameForm(boolean script) {
        ConsoleBrowser console = writeAndCompare(script);
        // The server cannot tell a session that it has forgotten from none. The test of a stopped server has the former.
        console.page().context().clearCookies();

        publish(console);

        signInAgain(console);
        assertThat(live().content()).isEqualTo(FIRST);
        publish(console);
        assertLive(MINE);
    }

    @Test
    void aStoppedServerIsNoticedAndLosesNoText() {
        ConsoleBrowser withScript = company.visit(AUTHOR, editor, true);
        ConsoleBrowser withoutScript = writeAndCompare(false);
        ConsoleBrowser watcher = company.visit("support", PRODUCTION, true);
        assertThat(watcher.button("Live")).isVisible();

        company.withoutServer(() -> {
            write(withScript);
            assertThat(withScript.main()).containsText("The server could not check the text. Your text is kept");
            // Without script the browser shows its own error page, and sends the form again when that is reloaded.
            publish(withoutScript);
            assertThat(watcher.button("Not live")).isVisible();
            assertThat(watcher.main()).containsText("The server is not responding.");
            assertThat(watcher.main()).containsText("4.13.0");
        });

        // Sessions survive the restart.
        watcher.page().reload();
        assertThat(watcher.page()).hasURL(PRODUCTION);
        assertThat(watcher.button("Live")).isVisible();
        withScript.press("Check and compare");
        assertKept(withScript);
        withoutScript.page().reload();
        assertLive(MINE);
    }

    @ParameterizedTest(name = "script: {0}")
    @ValueSource(booleans = {true, false})
    void aChangeWaitsAsADraftWhileAGrayReleaseRuns(boolean script) {
        ConsoleBrowser console = writeAndCompare(script);
        api.startGrayRelease("bank", 1, Map.of("format", "yaml", "content", THEIRS, "automatic", false,
                "steps", List.of(Map.of("percentage", 10))));

        publish(console);

        assertThat(console.main()).containsText("Version 2 of bank is in a gray (canary) release.");
        assertKept(console);
        console.press("Save draft");
        String changeSet = console.page().url();
        console.follow("View gray release");
        console.press("Publish to all…");
        console.press("Publish version 2 to all");
        console.open(changeSet);
        console.follow("Update draft…");
        console.press("Merge their change");
        console.press("Save draft");
        console.press("Publish 1 item");
        assertLive(BOTH);
    }

    @ParameterizedTest(name = "script: {0}")
    @ValueSource(booleans = {true, false})
    void aChangeGoesToReviewWhereTheNamespaceHasBegunToAskForIt(boolean script) {
        ConsoleBrowser console = writeAndCompare(script);
        api.put("/publish-rules", Map.of("reviewRequired", true));

        publish(console);

        assertThat(console.main()).containsText("requires 1 approval");
        assertKept(console);
        console.press("Ask for review");
        assertThat(live().content()).isEqualTo(FIRST);
        ConsoleBrowser reviewer = company.visit("checkout-team", "/console/ns/" + namespace, script);
        reviewer.follow(COMMENT);
        reviewer.press("Approve 1 item");
        reviewer.press("Publish 1 item");
        assertLive(MINE);
    }

    private ConsoleBrowser writeAndCompare(boolean script) {
        ConsoleBrowser console = company.visit(AUTHOR, editor, script);
        write(console);
        console.compare();
        assertThat(console.page().locator("#difference")).containsText("timeout: 8s");
        return console;
    }

    private static void write(ConsoleBrowser console) {
        console.field("Comment").fill(COMMENT);
        console.write(MINE);
    }

    private static void publish(ConsoleBrowser console) {
        console.press("Publish 1 changed line");
    }

    private static void signInAgain(ConsoleBrowser console) {
        assertThat(console.main()).containsText("Your input is kept");
        console.signInHere(AUTHOR, Company.PASSWORD);
        assertKept(console);
    }

    private static void assertKept(ConsoleBrowser console) {
        assertThat(console.editor()).hasValue(MINE);
        assertThat(console.field("Comment")).hasValue(COMMENT);
    }

    private void assertLive(String content) {
        assertThat(live()).extracting(ConfigItem::content, ConfigItem::comment).containsExactly(content, COMMENT);
    }

    private ConfigItem live() {
        return api.client().configs().get("bank");
    }
}
