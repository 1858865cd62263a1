package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Misspelled markers and unfinished merges are rejected, however they are written. */
class MistakesApiTest extends NamespaceTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            properties ; login={Secret}hunter2                                ; exactly {secret}
            properties ; login {secert}hunter2                                ; exactly {secret}
            yaml       ; login: {Secret}hunter2                               ; exactly {secret}
            json       ; {'a': 1, 'login': '{secrets}hunter2'}                ; exactly {secret}
            xml        ; <a>{SECRET}hunter2{/SECRET}</a>                      ; exactly {secret}
            toml       ; login = '{Vault}hunter2/db#password'                 ; exactly {vault}
            properties ; <<<<<<< HEAD~a=hunter2~=======~b=2~>>>>>>> main      ; conflict marker
            yaml       ; <<<<<<< HEAD~a: hunter2~=======~a: 2~>>>>>>> main    ; conflict marker
            """)
    void isRejectedAtEveryEntranceWithoutItsValue(String format, String content, String message) {
        admin().publish("orders", "yaml", "a: 1");
        String document = document(format, content.replace('~', '\n'));
        String change = "'action': 'publish', " + document;

        for (HttpResponse<String> response : List.of(admin().call("PUT", "/configs/orders", "{" + document + "}"),
                admin().call("POST", "/configs/orders/check", "{" + document + "}"),
                admin().call("POST", "/configs/orders/gray-releases",
                        "{" + document + ", 'steps': [{'percentage': 10, 'bake': 'PT1H'}]}"),
                admin().call("POST", "/config-changes",
                        "{'changes': [{'name': 'orders', 'expectedVersion': 1, " + change + "}]}"),
                admin().call("PUT", "/change-sets/" + admin().createSet() + "/drafts/orders",
                        "{'baseVersion': 1, " + change + "}"))) {
            assertThat(response.statusCode()).as(response.uri() + " " + response.body()).isEqualTo(400);
            assertThat(response.body()).contains("invalid-document", message).doesNotContain("hunter2");
        }
        assertThat(admin().content("orders")).isEqualTo("a: 1");
    }

    @Test
    void aPublishedLineHoldsUpNeitherAnEditNorAWayBack() {
        admin().publish("orders", "properties", "a=1\nb={not-secret}{Secret}text\n");
        assertThat(admin().content("orders")).isEqualTo("a=1\nb={Secret}text\n");
        admin().publish("orders", "properties", "a=2\nb={Secret}text\n");

        admin().publish("orders", "properties", "a=3\n");
        admin().ok("POST", "/configs/orders/rollback", "{'toVersion': 2}");
        admin().publish("orders", "properties", "a=3\n");
        admin().publish("orders", "properties", "a=1\nb={Secret}text\n");
    }

    @Test
    void aSecretThatHasLostItsIndentStaysOne() {
        admin().publish("orders", "yaml", "db:\n  login: '{secret}hunter2'\n");

        user("eve", "editor", false).publish("orders", "yaml", "db:\nlogin: hunter2\n");

        assertThat(admin().masked("orders")).doesNotContain("hunter2");
    }

    @Test
    void aCheckCanLeaveOutTheWarningsAboutUnchangedLines() {
        admin().publish("orders", "properties", "SHOP_NAME=a\nspring.profiles.active=b\n");
        String next = "{" + document("properties", "SHOP_SIZE=1\nSHOP_NAME=a\nspring.profiles.active=b\n") + "}";

        assertThat(admin().ok("POST", "/configs/orders/check", next).get("hints")).hasSize(3);
        assertThat(admin().ok("POST", "/configs/orders/check?changedLines=true", next).get("hints")).singleElement()
                .asString().contains("SHOP_SIZE");
    }
}
