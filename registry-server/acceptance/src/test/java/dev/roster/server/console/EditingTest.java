package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ChangeSetDraft;
import dev.roster.api.config.ConfigItem;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;

/** An admin who is signed in, and version 1 of the item {@code orders}, for tests of the pages that change it. */
abstract class EditingTest extends ConsoleTest {
    protected static final String FIRST = "a: 1\nb: 1\n";
    protected static final String MINE = "a: 1\nb: 2\n";

    @BeforeEach
    void publishOrders() {
        publish("orders", FIRST);
        signInAsAdmin();
    }

    /** Opens the editor, and has a text checked. */
    protected final void edit(String content) {
        open("/editor?item=orders");
        press("check", Map.of("content", content));
    }

    protected final void press(String id, Map<String, String> fields) {
        assertThat(browser.page().getElementById(id)).as("#%s in: %s", id, text("main")).isNotNull();
        browser.press(browser.page().getElementById(id), fields);
        assertThat(browser.body()).doesNotContain("??");
    }

    protected final void press(String id) {
        press(id, Map.of());
    }

    /** Chooses a way and presses its button. */
    protected final void go(String way) {
        press("go-" + way, Map.of("way", way));
    }

    protected final String text(String selector) {
        return browser.page().select(selector).text();
    }

    protected final String value(String selector) {
        return browser.page().select(selector).val();
    }

    protected final String content() {
        return browser.page().selectFirst("#content").wholeText();
    }

    protected final ConfigItem current() {
        return read(send(here("/configs/orders")), ConfigItem.class);
    }

    protected final ChangeSet changeSet(long id) {
        return read(send(here("/change-sets/" + id)), ChangeSet.class);
    }

    protected final ChangeSetDraft draft(long set) {
        return read(send(here("/change-sets/" + set + "/drafts/orders")), ChangeSetDraft.class);
    }

    protected final void publishMeanwhile(String yaml) {
        replace("PUT", "/configs/orders", current().version(), "{" + document(yaml) + "}");
    }

    protected final void deleteMeanwhile() {
        replace("DELETE", "/configs/orders", current().version(), "");
    }

    protected final void askForReview() {
        call("PUT", "/publish-rules", "{\"reviewRequired\":true,\"ownApproval\":true}");
    }

    protected final void startGrayRelease() {
        replace("POST", "/configs/orders/gray-releases", current().version(),
                "{" + document("a: 9\nb: 1\n") + ",\"steps\":[{\"percentage\":1,\"bake\":\"PT1H\"}]}");
    }

    protected final void act(long set, String action) {
        replace("POST", "/change-sets/" + set + "/actions", changeSet(set).number(), "{\"action\":\"" + action + "\"}");
    }

    protected final void report(String client) {
        call("PUT", "/config-reports/" + client,
                "{\"application\":\"orders\",\"items\":[{\"name\":\"orders\",\"fetchedVersion\":1,\"appliedVersion\":1}]}");
    }

    protected final void replace(String method, String path, long seen, String body) {
        HttpResponse<String> answer = send(json(here(path).header("If-Match", "\"" + seen + "\""), method, body));
        assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
    }

    /** The fields of a request with a document. */
    protected static String document(String yaml) {
        return "\"format\":\"yaml\",\"content\":\""
                + yaml.replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r").replace("\t", "\\t") + "\"";
    }
}
