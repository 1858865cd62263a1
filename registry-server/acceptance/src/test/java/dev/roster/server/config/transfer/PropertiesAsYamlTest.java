package dev.roster.server.config.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.roster.server.config.format.DocumentFormat;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.ByteArrayResource;

/** Spring's loaders are the oracle. */
class PropertiesAsYamlTest {
    private static final List<String> STARTS = List.of("", "", "", "  ", "\t", "# ", "!", "#!", "\n", "#---\n",
            "!---\n");
    private static final List<String> BETWEEN = List.of("=", " = ", ":", ": ", " ", "\t=", "[]=", "\\ x=");
    private static final List<String> PIECES = List.of("a", " ", "\"", "'", "#", ":", "=", ",", "\\:", "\\\\", "\\\"",
            "\\n",
            "\\u00fc", "ü", "\\ü", "\\\n  ", "\\\r\n", "\\x41", "\t", "$1", "---", "\u0001", "\u0085", "1.10", "😀");

    @Test
    void bothFormsHaveTheSameProperties() throws IOException {
        Random random = new Random(1);
        for (int run = 0; run < 2000; run++) {
            StringBuilder text = new StringBuilder();
            for (int line = 0; line < 4; line++) {
                text.append(any(random, STARTS)).append("k").append(random.nextInt(20)).append(any(random, BETWEEN));
                random.ints(random.nextInt(4), 0, PIECES.size()).forEach(at -> text.append(PIECES.get(at)));
                text.append(any(random, List.of("\n", "\r\n")));
            }
            if (DocumentFormat.PROPERTIES.check(text.toString()).isEmpty()) {
                assertSameProperties(text.toString());
            }
        }
    }

    @Test
    void aLongValueKeepsItsSpelling() {
        String text = "a = " + "x\\:\"".repeat(50_000);

        assertThat(PropertiesAsYaml.toProperties(PropertiesAsYaml.toYaml(text))).contains(text);
    }

    private static void assertSameProperties(String text) throws IOException {
        List<String> expected = load(new PropertiesPropertySourceLoader(), ".properties", text);
        assertThatCode(() -> PropertiesAsYaml.toYaml(text)).as(text).doesNotThrowAnyException();
        String yaml = PropertiesAsYaml.toYaml(text);

        assertThat(load(new YamlPropertySourceLoader(), ".yml", yaml)).as(text).isEqualTo(expected);
        assertThat(PropertiesAsYaml.toProperties(yaml)).as(text).isPresent();
        assertThat(load(new PropertiesPropertySourceLoader(), ".properties",
                PropertiesAsYaml.toProperties(yaml).orElseThrow()))
                .as(text).isEqualTo(expected);
    }

    /** Spring reads properties as ISO 8859-1, so other characters are escaped. */
    private static List<String> load(PropertySourceLoader loader, String extension, String text) throws IOException {
        byte[] bytes = extension.equals(".yml")
                ? text.getBytes(UTF_8)
                : text.replace("😀", "\\ud83d\\ude00").getBytes(ISO_8859_1);
        return loader.load("test", new ByteArrayResource(bytes)).stream().map(source -> source.getSource().toString())
                .toList();
    }

    private static String any(Random random, List<String> all) {
        return all.get(random.nextInt(all.size()));
    }
}
