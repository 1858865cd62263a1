package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReleasePagesTest extends ChangesTest {
    private static final String PAGE = "/releases/orders/2";

    @BeforeEach
    void beginOne() {
        publish("orders", "timeout: 5s\n");
        change("POST", "/configs/orders/gray-releases", 1,
                """
                {'format':'yaml','content':'timeout: 8s\\n','maxErrorPercentage':100,'steps':[
                  {'instances':['a'],'bake':'PT1H'},{'labels':{'zone':'eu-1'},'bake':'PT1H'},{'percentage':60,'bake':'PT1H'}]}""");
    }

    @Test
    void comparesThoseThatHaveItWithTheOthers() {
        signInAs("reader");
        open("/changes");
        browser.click("orders 2");
        assertThat(shown(".verdict")).startsWith("No data yet");
        assertThat(shown("#steps")).contains("Step 1 a", "all clients with zone=eu-1", "60% of all");
        assertThat(shown(".diff ins")).isEqualTo("timeout: 8s");
        assertThat(offered()).isEmpty();

        report("a", 2, 2, "");
        report("b", 1, 1, "");
        open(PAGE);
        assertThat(shown(".verdict")).startsWith("No errors so far: 1 of 2 clients loaded it.")
                .contains("1 client does not report whether it is in effect.", "The next step starts at");

        report("c", 2, 1, "{\"property\":\"timeout\",\"message\":\"too long\"}");
        open(PAGE);
        assertThat(shown(".verdict")).startsWith("Needs attention:");
        assertThat(browser.rows("#cohorts")).containsExactly(
                List.of("2 gray", "1", "1", "0", "a c could not apply it: timeout too long"),
                List.of("1 current", "2", "0", "0", "c, b"));
    }

    @Test
    void isPausedResumedAdvancedAndPublishedToAll() {
        signInAsEditorOf("orders");
        open(PAGE);
        push("Pause");
        assertThat(shown(".verdict")).endsWith("The release is paused.");
        assertThat(shown("#state")).isEqualTo("Paused at step 1 of 3");
        push("Resume");
        push("Next step now");
        push("Next step now");
        assertThat(shown("[aria-current=step] b")).isEqualTo("Step 3");
        assertThat(offered()).doesNotContain("Next step now");
        push("Publish to all…");
        assertThat(stored("/configs/orders")).contains("timeout: 5s");
        push("Publish version 2 to all", Map.of("comment", "looks fine"));

        assertThat(shown(".events li:first-child")).contains("Published to all after step 3", "looks fine");
        assertThat(stored("/configs/orders")).contains("timeout: 8s");
    }

    @Test
    void makesNoSecondStepButAbortsWhenItHasMovedMeanwhile() {
        signInAsAdmin();
        open(PAGE);
        advance(1);
        push("Next step now");
        assertThat(shown("main > .notice")).contains("Nothing was done");
        assertThat(shown("[aria-current=step] b")).isEqualTo("Step 2");

        push("Abort…");
        advance(2);
        push("Abort version 2");

        assertThat(shown(".verdict")).isEqualTo("Aborted. All clients were sent version 1 again.");
        assertThat(browser.link("Edit this version and try again").attr("href"))
                .endsWith("/editor?item=orders&version=2");
    }

    @Test
    void isNamedByAChangeSetThatWaitsForIt() {
        call("POST", "/change-sets", "{\"title\":\"Remove orders\"}");
        change("PUT", "/change-sets/1/drafts/orders", 1, "{'action':'delete','baseVersion':1}");
        signInAsAdmin();
        open("/changes/1");

        assertThat(shown(".verdict")).startsWith("A gray release must end first.");
        assertThat(browser.link("View gray release").attr("href")).endsWith(PAGE);
    }

    @Test
    void isAbortedByAUserOnCallWithAReason() {
        browser.signIn(userWith("{\"role\":\"reader\"},{\"role\":\"editor\",\"kind\":\"on_call\"}"));
        open(PAGE);
        assertThat(browser.page().select("#moves button").eachText()).containsExactly("Abort…");

        push("Abort…");
        assertThat(browser.page().select("#comment[required]")).hasSize(1);
        push("Abort version 2", Map.of("comment", "checkout fails"));

        assertThat(shown(".events li:first-child")).contains("Aborted at step 1", "checkout fails");
    }

    private void advance(long seen) {
        change("POST", "/configs/orders/gray-releases/2/actions", seen, "{'action':'advance'}");
    }

    private void report(String client, int fetched, int applied, String error) {
        call("PUT", "/config-reports/" + client, """
                {"items":[{"name":"orders","fetchedVersion":%d,"appliedVersion":%d,"errors":[%s]}]}"""
                .formatted(fetched, applied, error));
    }
}
