package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;

/** What tests of the pages of changes prepare past the console, as the first admin. */
abstract class ChangesTest extends ConsoleTest {
    protected final void requireApprovals(int approvals) {
        call("PUT", "/publish-rules", "{\"reviewRequired\":true,\"approvals\":" + approvals + "}");
    }

    /** Changes something whose version or number is {@code seen}; the JSON has single quotes. */
    protected final void change(String method, String path, long seen, String body) {
        HttpResponse<String> answer = send(
                json(here(path).header("If-Match", "\"" + seen + "\""), method, body.replace('\'', '"')));
        assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
    }

    /** What the API says of something. */
    protected final String stored(String path) {
        return send(here(path)).body();
    }

    /** Goes on in a new browser, as the user {@code changes-<role>}. */
    protected final void signInAs(String role) {
        browser = newBrowser().signIn(user("changes-" + role, role));
    }

    /** Goes on in a new browser, as somebody who may edit one item and see nothing else. */
    protected final void signInAsEditorOf(String item) {
        browser = newBrowser().signIn(userWith("{\"role\":\"editor\",\"kind\":\"items\",\"name\":\"" + item + "\"}"));
    }

    protected final String shown(String selector) {
        return browser.page().select("main").select(selector).text();
    }

    /** The buttons of the page, and links that look like one. */
    protected final List<String> offered() {
        return browser.page().select("main .button:not([hidden])").eachText();
    }

    protected final void push(String button) {
        push(button, Map.of());
    }

    protected final void push(String button, Map<String, String> fields) {
        browser.press(browser.button(button), fields);
    }
}
