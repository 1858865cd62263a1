package dev.roster.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The reference's tables match the code. With {@code -Droster.docs.write=true}, which {@code build/docs generate} sets,
 * the test rewrites them. The page of commands is {@code DocumentedCommandsTest}'s.
 */
class GeneratedPagesTest {

    @ParameterizedTest
    @ValueSource(strings = {"registry-server", "admin-ui", "registry-client-starter"})
    void properties(String module) throws IOException {
        assertCurrent("properties", module, PropertyTables.of(module));
    }

    @ParameterizedTest
    @CsvSource({"server, registry-server.*", "controller, kubernetes-controller",
            "applications, (?!registry-server|kubernetes-controller|benchmarks|config-samples|system-tests).*"})
    void metrics(String section, String modules) throws IOException {
        assertCurrent("metrics", section, Metric.table(Metric.in(modules)));
    }

    @Test
    void errors() throws IOException {
        assertCurrent("errors", "errors", ErrorTables.all());
    }

    @Test
    void operations() throws IOException {
        assertCurrent("operations", "operations", OperationTables.all());
    }

    @Test
    void limits() throws IOException, ReflectiveOperationException {
        assertCurrent("limits", "limits", LimitTables.all());
    }

    @Test
    void showsOnlyTheFirstParagraphOfAComment() {
        assertThat(Markdown.ofJavadoc("\n * Size of\n * {@code a/{b}}.\n *\n * <p>Reason.\n"))
                .isEqualTo("Size of `a/{b}`.");
    }

    @Test
    void limitsAreNotRounded() {
        assertThat(LimitTables.format("MAX_BYTES", 3 << 19)).isEqualTo("1,536 KiB");
        assertThat(LimitTables.format("MAX_KEY_BYTES", 4_000)).isEqualTo("4,000 bytes");
        assertThat(LimitTables.format("MAX_KEYS", 1_024)).isEqualTo("1,024");
        assertThat(LimitTables.format("MAX_WAIT", Duration.ofSeconds(90))).isEqualTo("90 s");
    }

    private static void assertCurrent(String page, String section, String tables) throws IOException {
        Path file = ProjectFiles.ROOT.resolve("docs/reference/" + page + ".md");
        Matcher block = Pattern.compile("(?s)(<!-- generated: " + section + " -->\n).*?(<!-- end -->)")
                .matcher(Files.readString(file));
        assertThat(block.find()).as("section %s of %s", section, file).isTrue();

        String expected = block.replaceFirst("$1\n" + Matcher.quoteReplacement(tables) + "\n$2");
        if (Boolean.getBoolean("roster.docs.write")) {
            Files.writeString(file, expected);
        }

        assertThat(file).as("run build/docs generate").usingCharset(StandardCharsets.UTF_8).hasContent(expected);
    }
}
