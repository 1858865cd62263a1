package dev.roster.server.protocol.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaceholderResolverTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ${a}-${b}            | 1-<1>
            ${none}              | ${none}
            ${none:http://x}     | http://x
            ${none:${gone:${a}}} | 1
            ${none:{"x":1}}      | {"x":1}
            ${n${a}}             | nested
            \\${a} \\\\${a}      | ${a} ${a}
            ${open ${a}          | ${open 1
            """)
    void resolves(String text, String expected) {
        assertThat(new PlaceholderResolver(Map.of("a", 1, "b", "<${a}>", "n1", "nested")).resolve(text))
                .isEqualTo(expected);
    }

    @Test
    void endsWhatWouldNotEnd() {
        Map<String, Object> values = new HashMap<>(Map.of("circle", "${circle}", "p0", "x".repeat(1000)));
        IntStream.range(0, 40).forEach(i -> values.put("p" + (i + 1), ("${p" + i + "}").repeat(2)));

        assertThatThrownBy(() -> new PlaceholderResolver(values).resolve("${circle}")).hasMessageContaining("circular");
        assertThatThrownBy(() -> new PlaceholderResolver(values).resolve("${p40}"))
                .hasMessageContaining("beyond the size limit");
        assertThatThrownBy(() -> new PlaceholderResolver(values).resolve("${".repeat(400_000)))
                .hasMessageContaining("beyond the size limit");
    }
}
