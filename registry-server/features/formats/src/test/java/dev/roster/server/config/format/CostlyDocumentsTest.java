package dev.roster.server.config.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Documents of 1 MiB and less that take far more than others of their size, in time, memory or depth. */
class CostlyDocumentsTest {

    static Stream<Arguments> refused() {
        String numbers = "1,".repeat(500_000) + "1";
        String objects = "{},".repeat(300_000) + "{}";
        return Stream.of(Arguments.of(DocumentFormat.YAML, "a: [" + numbers + "]", "names and values"),
                Arguments.of(DocumentFormat.YAML, "a:\n" + "- \n".repeat(300_000), "names and values"),
                Arguments.of(DocumentFormat.YAML, "a: [" + objects + "]", "names and values"),
                Arguments.of(DocumentFormat.JSON, "{\"a\": [" + numbers + "]}", "names and values"),
                Arguments.of(DocumentFormat.JSON, "{\"a\": [" + objects + "]}", "names and values"),
                Arguments.of(DocumentFormat.TOML, "a = [" + numbers + "]", "names and values"),
                Arguments.of(DocumentFormat.YAML, "a: !!int '" + "9".repeat(1_000_000) + "'",
                        "found a number of 1000000 characters"),
                Arguments.of(DocumentFormat.YAML, "? !!float '" + "9".repeat(9_999) + "'\n: 1",
                        "found a number of 9999 characters"),
                Arguments.of(DocumentFormat.JSON, "{\"a\": " + "9".repeat(1_000_000) + "}", "Number"),
                Arguments.of(DocumentFormat.TOML, "a = " + "9".repeat(900_000), "9…, which is no value"),
                Arguments.of(DocumentFormat.TOML, "a = 0x" + "f".repeat(900_000), "f…, which is no value"),
                Arguments.of(DocumentFormat.TOML, "a = " + "1_".repeat(450_000), "which is no value"),
                Arguments.of(DocumentFormat.TOML, "a = " + "[".repeat(900_000), "nesting"),
                Arguments.of(DocumentFormat.YAML, "a: " + "[".repeat(900_000), "epth"));
    }

    @ParameterizedTest(name = "{0} {2}")
    @MethodSource
    void refused(DocumentFormat format, String content, String problem) {
        assertThat(format.check(content)).hasValueSatisfying(flaw -> {
            assertThat(flaw.problem()).contains(problem).hasSizeLessThan(200);
            assertThat(flaw.line()).isPositive();
        });
    }

    static Stream<Arguments> taken() {
        StringBuilder properties = new StringBuilder();
        for (int i = 0; i < DocumentProperties.MAX_PROPERTIES; i++) {
            properties.append('k').append(i).append(": 1\n");
        }
        return Stream.of(Arguments.of(DocumentFormat.YAML, properties.toString()),
                Arguments.of(DocumentFormat.YAML, "a: '" + "9".repeat(1_000_000) + "'"),
                Arguments.of(DocumentFormat.YAML, "a: 1" + ":1".repeat(500_000)),
                Arguments.of(DocumentFormat.YAML, "a: " + "9".repeat(1_000_000)),
                Arguments.of(DocumentFormat.TOML, "a = 1." + "9".repeat(900_000)),
                Arguments.of(DocumentFormat.YAML, "a: " + "x ".repeat(500_000)),
                Arguments.of(DocumentFormat.PROPERTIES, "a=" + "\\\n".repeat(400_000)),
                Arguments.of(DocumentFormat.XML, "<a>" + "<b/>".repeat(250_000) + "</a>"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void taken(DocumentFormat format, String content) {
        assertThat(format.check(content)).isEmpty();
    }
}
