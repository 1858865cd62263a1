package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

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
    void warnsAboutAnUnchangedLineThatAChangeMakesWrong() {
        String flags = "flags:\n  limit:\n    state: ENABLED\n    variants: {a: %s}\n";
        admin().publish("roster.flags.application", "yaml", flags.formatted("1"));

        assertThat(admin().ok("POST", "/configs/roster.flags.application/check",
                "{" + document("yaml", flags.formatted("one")) + "}").get("hints")).singleElement().asString()
                .contains("changes its type");
    }

    @Test
    void warnsAboutChangedLinesAndCountsTheOlderWarnings() {
        String old = IntStream.range(0, 30).mapToObj("SHOP_%d=a\n"::formatted).collect(Collectors.joining());
        admin().publish("orders", "properties", old);
        String next = "{" + document("properties", old + "SHOP_SIZE=1\n") + "}";

        JsonNode check = admin().ok("POST", "/configs/orders/check", next);

        assertThat(check.get("hints")).singleElement().asString().contains("SHOP_SIZE");
        assertThat(check.get("olderWarnings").asInt()).isEqualTo(30);
        assertThat(admin().ok("POST", "/configs/orders/check?allLines=true", next).get("hints")).hasSize(31);
        assertThat(admin().ok("PUT", "/configs/orders", next).get("hints")).singleElement().asString()
                .contains("SHOP_SIZE");
    }
}
