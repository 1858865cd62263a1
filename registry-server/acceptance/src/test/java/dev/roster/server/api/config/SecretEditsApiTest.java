package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.User;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A secret stays one when its item is edited, until the text says otherwise. */
class SecretEditsApiTest extends NamespaceTest {

    private static final String MASK = "{cipher}***";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            yaml       | db: {password: '{secret}hunter2'}   | db: {password: 'hunter2', user: a}
            yaml       | db: {password: '{secret}hunter2'}   | DB.pass_word: hunter2-new
            yaml       | list: ['{secret}hunter2']           | list: [a, hunter2]
            json       | {'pin': '{secret}1234'}             | {'pin': 4321, 'b': 1}
            properties | a={secret}hunter2                   | renamed=hunter2
            toml       | a = '{secret}hunter2'               | a = 'hunter2-new'
            xml        | <a>{secret}hunter2{/secret}</a>     | <a>hunter2-new</a>
            text       | use {secret}hunter2{/secret} here   | now hunter2 is there
            """)
    void aSecretStaysOne(String format, String first, String edited) {
        User script = user("script", "editor", true);
        script.publish("orders", format, first);

        script.publish("orders", format, edited);

        assertThat(script.masked("orders")).contains(MASK).doesNotContain("hunter2", "4321");
        assertThat(script.content("orders")).containsAnyOf("hunter2", "4321").doesNotContain("{secret}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollback", "abort", "delete"})
    void aSecretStaysOneWhenItsTextIsTriedAgain(String wayBack) {
        User ann = user("ann", "editor", true);
        String text = "a: 2\npassword: '{secret}hunter2'\n";
        ann.publish("orders", "yaml", "a: 1\n");
        long version = wayBack.equals("abort")
                ? ann.startGray("orders", "yaml", text)
                : ann.publish("orders", "yaml", text);
        String read = ann.read("/configs/orders/versions/" + version).get("content").asString();
        switch (wayBack) {
            case "rollback" -> ann.ok("POST", "/configs/orders/rollback", "{'toVersion': 1}");
            case "abort" ->
                ann.ok("POST", "/configs/orders/gray-releases/" + version + "/actions", "{'action': 'abort'}");
            default -> ann.ok("DELETE", "/configs/orders", "");
        }

        ann.publish("orders", "yaml", read);

        assertThat(ann.masked("orders")).contains(MASK).doesNotContain("hunter2");
    }

    @Test
    void aSecretStaysOneWhenACallerWhoCannotReadItTriesAgain() {
        admin().publish("orders", "yaml", "a: 1\n");
        admin().publish("orders", "yaml", "a: 2\npassword: '{secret}hunter2'\n");
        admin().ok("POST", "/configs/orders/rollback", "{'toVersion': 1}");

        user("pipeline", "editor", false).publish("orders", "yaml", "a: 2\npassword: hunter2\n");

        assertThat(admin().masked("orders")).contains("a: 2", MASK).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"xml", "text"})
    void aSecretInALineStaysOneWhenACallerWhoCannotReadItTriesAgain(String format) {
        admin().publish("orders", format, "<a>\n</a>\n");
        admin().publish("orders", format, "<a>\n<password>{secret}hunter2{/secret}</password>\n</a>\n");
        admin().ok("POST", "/configs/orders/rollback", "{'toVersion': 1, 'restoreSecrets': true}");

        user("pipeline", "editor", false).publish("orders", format, "<a>\n<password>hunter2</password>\n</a>\n");

        assertThat(admin().masked("orders")).contains("<password>", MASK).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yaml|password: '%s'", "xml|<password>%s</password>", "text|password=%s", "text|%s"})
    void aRollbackToAPlainValueKeepsItsPlaceSecret(String sample) {
        String format = sample.substring(0, sample.indexOf('|'));
        String text = sample.substring(format.length() + 1) + "\n";
        User pipeline = user("pipeline", "editor", false);
        admin().publish("orders", format, text.formatted("changeme"));
        admin().publish("orders", format,
                text.formatted("{secret}hunter2" + (format.equals("yaml") ? "" : "{/secret}")));
        admin().ok("POST", "/configs/orders/rollback", "{'toVersion': 1, 'restoreSecrets': true}");

        assertThat(admin().masked("orders")).contains(MASK).doesNotContain("changeme");
        assertThat(user("holder", "reader", true).content("orders")).contains("changeme");

        pipeline.publish("orders", format, text.formatted("hunter2"));
        assertThat(admin().masked("orders")).contains(MASK).doesNotContain("hunter2");
    }

    @Test
    void aValueThatWasDeclaredPlainStaysPlainWhenItChanges() {
        admin().publish("orders", "yaml", "url: '{secret}http://one'\n");
        admin().publish("orders", "yaml", "url: '{not-secret}http://one'\n");

        user("pipeline", "editor", false).publish("orders", "yaml", "url: http://two\n");

        assertThat(admin().masked("orders")).contains("http://two");
    }

    @Test
    void aSecretIsNotExposedInAnotherValueOrAComment() {
        User ann = user("ann", "editor", true);
        ann.publish("orders", "yaml", "password: '{secret}Sup3rS3cret'\n");
        String commented = "{" + document("yaml", "a: 1\n# password: Sup3rS3cret\npassword: new\n") + "}";

        assertThat(ann.ok("POST", "/configs/orders/check", commented).get("publishable").asBoolean()).isFalse();
        assertThat(ann.call("PUT", "/configs/orders", commented).body()).contains("line 2", "comment")
                .doesNotContain("Sup3rS3cret");
        ann.publish("orders", "yaml", "url: jdbc:x://ann:Sup3rS3cret@db#1\n");
        assertThat(ann.masked("orders")).contains(MASK).doesNotContain("Sup3rS3cret");
    }

    @Test
    void aSecretEndsWhenTheTextSaysSo() {
        admin().publish("orders", "properties", "a={secret}x\nb={secret}y\nc={secret}z\nd={secret}w\n");
        long set = admin().createSet();
        admin().draft(set, "orders", "properties", "a={not-secret}plain\nb=${B}\nc=\nd=kept\n");

        assertThat(admin().act(set, "publish").statusCode()).isEqualTo(200);

        assertThat(admin().masked("orders")).isEqualTo("a=plain\nb=${B}\nc=\nd=" + MASK + "\n");
    }

    @Test
    void aPlainValueOfAnotherProfileStaysPlain() {
        String text = "password: %s\n---\nspring.config.activate.on-profile: prod\npassword: '%s'\n";
        admin().publish("orders", "yaml", text.formatted("dev", "{secret}hunter2"));

        admin().publish("orders", "yaml", text.formatted("dev2", "hunter3"));

        assertThat(admin().masked("orders")).contains("password: dev2", MASK).doesNotContain("hunter3");
    }

    @Test
    void aPropertyEditKeepsASecret() {
        admin().publish("orders", "properties", "a={secret}old\n");

        assertThat(admin()
                .ok("POST", "/configs/orders/property-edits",
                        "{'edits': [{'action': 'set', 'name': 'a', 'value': 'new'}]}")
                .get("content").asString()).isEqualTo("a={secret}new\n");
    }
}
