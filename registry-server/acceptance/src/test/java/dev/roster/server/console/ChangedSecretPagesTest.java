package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Every difference shows that a secret is replaced, and never its value. */
class ChangedSecretPagesTest extends ChangesTest {
    private static final String TEXT = "username: live\npassword: \"{secret}%s\"\n";

    @BeforeEach
    void replaceThePassword() {
        publish("cart", "username: live\npassword: '{secret}first-pw'\n");
        change("PUT", "/configs/cart", 1, document("second-pw") + "}");
        signInAs("editor");
    }

    @Test
    void betweenVersions() {
        open("/configs/cart/compare?from=1&to=2");

        assertReplaced();
        assertThat(shown(".verdict")).startsWith("1 secret was set again and may differ.");
    }

    @Test
    void beforeAnUndo() {
        open("/undo?item=cart&version=2&restoreSecrets=true");

        assertReplaced();
    }

    @Test
    void inAChangeSet() {
        call("POST", "/change-sets", "{\"title\":\"Rotate\"}");
        change("PUT", "/change-sets/1/drafts/cart", 1, document("third-pw") + ",'action':'publish','baseVersion':2}");

        open("/changes/1");

        assertReplaced();
    }

    @Test
    void inTheEditor() {
        open("/editor?item=cart");

        browser.press(browser.page().selectFirst("#check"), Map.of("content", TEXT.formatted("third-pw")));

        assertReplaced();
    }

    @Test
    void inACopyOnlyIfItIsSelected() {
        String target = namespace;
        namespace = target + "-staging";
        publish("cart", "username: test\npassword: staging123\nlimit: 9\nsize: 2\n");
        open("/compare?application=cart&to=" + target);
        assertThat(shown("#differences")).contains("copied only if you select it");

        push("Preview 2 properties without secrets");
        assertThat(shown(".diff ins")).isEqualTo("limit: 9 size: 2");
        assertThat(shown(".diff del")).isEmpty();

        open("/compare?application=cart&to=" + target);
        push("Preview copy", Map.of("property", "password"));
        assertReplaced();
        assertThat(shown(".promoted li")).isEqualTo("password Replaces the secret of " + target + ".");
    }

    private static String document(String password) {
        return "{'format':'yaml','content':'" + TEXT.formatted(password).replace("\n", "\\n").replace("\"", "\\'")
                + "'";
    }

    private void assertReplaced() {
        assertThat(shown(".diff del")).isEqualTo("password: \"{cipher}***\"");
        assertThat(shown(".diff ins")).isEqualTo("password: \"{cipher}***(new)\"");
        assertThat(shown("main")).contains("it may equal the earlier one").doesNotContain("The texts are the same");
        assertThat(shown(".diff")).doesNotContain("-pw");
    }
}
