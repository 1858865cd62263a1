package dev.roster.server.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.instance.CheckRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CheckRequestTest {

    @Test
    void refusesWhatCannotBeSentWithoutRepeatingAValue() {
        assertRefused("DELETE", "Token", "secret", "one of GET, HEAD, OPTIONS, POST");
        assertRefused("GET", "To ken", "secret", "the name of a header");
        assertRefused("GET", "CONTENT-length", "secret", "other than");
        assertRefused("GET", "Token", "secret\r\n", "one line");
        assertRefused("GET", "Token", "secret".repeat(2000), "at most 8192");
    }

    @Test
    void keepsValuesOutOfLogs() {
        assertThat(new CheckRequest("GET", Map.of("Token", List.of("secret"), "Empty", List.of())))
                .hasToString("GET with the headers [Token]");
    }

    private static void assertRefused(String method, String name, String value, String expected) {
        assertThatThrownBy(() -> new CheckRequest(method, Map.of(name, List.of(value))))
                .isInstanceOf(InvalidArgumentException.class)
                .hasMessageContaining(expected).hasMessageNotContaining("secret");
    }
}
