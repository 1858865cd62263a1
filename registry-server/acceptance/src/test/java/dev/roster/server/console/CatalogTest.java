package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;

/** What tests of the pages that read configuration have in common. They begin signed in as the admin. */
abstract class CatalogTest extends ConsoleTest {

    @BeforeEach
    void signIn() {
        signInAsAdmin();
    }

    /** Goes on as somebody who may read everything and change nothing. */
    final void becomeReader() {
        browser = newBrowser().signIn(user(namespace + "-reader", "reader"));
    }

    /** Changes something that has a version, past the console. */
    final void change(String method, String path, long seen, String body) {
        var answer = send(json(here(path).header("If-Match", "\"" + seen + "\""), method, body));
        assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
    }

    final void publishAfter(long version, String item, String yaml) {
        change("PUT", "/configs/" + item, version,
                "{\"format\":\"yaml\",\"content\":\"" + yaml.replace("\n", "\\n") + "\"}");
    }

    /** Tries the next version of {@code orders} on the client {@code orders-0}. */
    final void tryAfter(long version, String line) {
        change("POST", "/configs/orders/gray-releases", version, """
                {"format":"yaml","content":"%s","automatic":false,"steps":[{"instances":["orders-0"]}]}"""
                .formatted(line));
    }

    /** Reports for a client of {@code orders} with the profile {@code eu}. One that has not applied what it fetched has an error. */
    final void report(String client, long fetched, long applied) {
        String error = fetched == applied ? "" : "{\"property\":\"max-retries\",\"message\":\"must be at most 2\"}";
        call("PUT", "/config-reports/" + client, """
                {"application":"orders","items":[{"name":"orders-eu","fetchedVersion":1,"appliedVersion":1},
                {"name":"orders","fetchedVersion":%d,"appliedVersion":%d,"errors":[%s]}]}""".formatted(fetched, applied,
                error));
    }

    final String textOf(String selector) {
        return browser.page().select(selector).text();
    }

    final List<String> textsOf(String selector) {
        return browser.page().select(selector).eachText();
    }

    final void filter(String text) {
        browser.press(browser.button("Filter"), Map.of("q", text));
    }
}
