package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplacePagesTest extends ChangesTest {
    private static final String DRAFT = "Create drafts for selected items";

    @BeforeEach
    void publishThree() {
        publish("cart", "host: 10.0.0.1\nother: 10.0.0.12\n");
        publish("mail", "host: 10.0.0.12\n");
        publish("orders", "password: '{secret}first-word'\nurl: 'redis://10.0.0.1:6379/rs1'\n");
    }

    @Test
    void makesOneChangeSetOfAllItemsThatHaveTheWholeValue() {
        signInAsAdmin();
        open("/replace?value=10.0.0.1");
        assertThat(shown(".verdict")).startsWith("“10.0.0.1” occurs 2 times in 2 items.");
        assertThat(shown(".band")).startsWith("1 item is skipped");
        push("Preview", Map.of("with", "${redis}"));
        push(DRAFT, Map.of("item", ticked()));
        assertThat(shown(".diff ins")).isEqualTo("host: ${redis} url: 'redis://${redis}:6379/rs1'");
        assertThat(stored("/configs/cart")).doesNotContain("redis");

        push("Publish 2 items");

        assertThat(stored("/configs/cart")).contains("host: ${redis}\\nother: 10.0.0.12");
    }

    @Test
    void looksWithinWordsIfAskedButNeverWithinSecrets() {
        signInAsAdmin();
        open("/replace?value=s1&with=s2&inside=true");
        push(DRAFT);

        assertThat(shown(".diff ins")).isEqualTo("url: 'redis://10.0.0.1:6379/rs2'");
    }

    @Test
    void leavesNoPartBehindWhenADocumentWouldBreak() {
        signInAsAdmin();
        open("/replace?value=10.0.0.1&with=%7Bsecret%7Dx");
        push(DRAFT, Map.of("item", ticked(), "title", "Move Redis"));

        assertThat(browser.status()).isEqualTo(400);
        assertThat(shown("[role=alert]")).contains("orders");
        assertThat(browser.page().select("#title").val()).isEqualTo("Move Redis");
        assertThat(stored("/change-sets")).contains("\"items\":[]");
    }

    @Test
    void overwritesNothingThatWasPublishedSinceThePreview() {
        signInAsEditorOf("cart");
        open("/replace?value=10.0.0.1&with=redis");
        change("PUT", "/configs/cart", 1, "{'format':'yaml','content':'host: 10.0.0.1'}");
        push(DRAFT);

        assertThat(shown(".draft h2")).isEqualTo("cart");
        assertThat(shown(".verdict")).startsWith("1 draft is out of date and must be updated first.");
    }

    @Test
    void makesNoDocumentLargerThanAChangeSetHolds() {
        publish("words", "a: " + "zz ".repeat(10_000) + "\n");
        signInAsAdmin();
        open("/replace?value=zz&with=" + "y".repeat(200));

        assertThat(shown("#rejected")).endsWith(": words");
        assertThat(browser.page().select("[name=item]")).isEmpty();
    }

    @Test
    void renamesNoKeyAndQuotesWhatNeedsIt() {
        publish("cache", "redis: # redis\n  host: redis\n");
        signInAsAdmin();
        open("/replace?value=redis&with=a:%20%23b%27");
        push(DRAFT, Map.of("item", ticked()));

        assertThat(shown(".diff ins")).isEqualTo("host: \"a: #b'\" url: 'a: #b''://10.0.0.1:6379/rs1'");
    }

    @Test
    void isNotForReaders() {
        signInAs("reader");
        open("/replace?value=10.0.0.1");

        assertThat(browser.status()).isEqualTo(403);
    }

    /** All that are ticked as one value, since the browser of tests sends one for each name. */
    private String ticked() {
        return String.join(",", browser.page().select("[name=item][checked]").eachAttr("value"));
    }
}
