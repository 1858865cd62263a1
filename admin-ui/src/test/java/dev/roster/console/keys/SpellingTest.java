package dev.roster.console.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SpellingTest {

    @Test
    void takesBase64OnlyForWhatNoFormBringsBackAsText() {
        assertThat(of("", "键\n", "x".repeat(1_500_000))).containsOnly(Spelling.TEXT);
        assertThat(of("a\r\nb\r\n")).containsOnly(Spelling.CRLF);
        assertThat(of("a\r\nb\n", "a\rb", "\0", "键".repeat(500_000))).containsOnly(Spelling.BASE64);
    }

    private static Stream<Spelling> of(String... values) {
        return Stream.of(values).map(value -> Spelling.of(value.getBytes(UTF_8)));
    }
}
