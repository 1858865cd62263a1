package dev.roster.server.protocol.consul;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.protocol.port.Response;
import org.junit.jupiter.api.Test;

class SharedResponsesTest {
    private final SharedResponses shared = new SharedResponses();

    @Test
    void sharesOnlyBetweenEqualQueriesThatFoundTheSame() {
        Response first = ask("kv/a", "public and secret");

        assertThat(ask("kv/a", "public and secret")).isSameAs(first);
        assertThat(ask("kv/a?raw", "public and secret")).isNotSameAs(first);
        assertThat(ask("kv/a", "public").body()).asString().isEqualTo("public");
    }

    private Response ask(String question, String found) {
        return shared.share(question, found, () -> Responses.text(200, found));
    }
}
