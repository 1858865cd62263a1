package dev.roster.server.config.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.format.DocumentFormat;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SimpleTextTest {
    private static final List<String> STARTS = List.of("", "", "", "  ", "  ", "    ", "- ", "  - ", "- - ", "#", "? ",
            "\t");
    private static final List<String> WORDS = List.of("a", "b.c", "d-e", "y", "", "", "spring", "Spr-ing", "config",
            "profiles",
            "spring.main", "null", "~", "On", "1", "0x1F", "1e3", "1:30", "1._", "2001-01-01", "<<", "'a'", "\"b",
            "c\"", "${a}", "{~: 1}",
            "[{1: 2}]", "&a", "*a", "!!set", "|", "---", "a[]", "\\u0073pring.config", "é", "a #b");
    private static final List<String> SEPARATORS = List.of(": ", ": ", ": ", ":\n  ", ":", ":\t", "=", "", " : ");
    private static final List<String> ENDS = List.of("\n", "\n", "\n", ": a\n", "\r\n", "\r", "\u0085", "");

    @Test
    void usualDocumentsNeedNoSecondParser() {
        assertThat(SimpleText.matches(DocumentFormat.PROPERTIES, "spring.datasource.url=jdbc:h2:mem:a\nb=*")).isTrue();
        assertThat(SimpleText.matches(DocumentFormat.YAML, """
                # Orders
                spring:
                  datasource:
                    url: ${URL:jdbc:h2:mem:a}

                routes:
                  - id: "a"
                    predicates:
                      - Path=/a/**
                """)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"YAML", "PROPERTIES"})
    void springBootLoadsEverySimpleTextAndFindsNoCondition(DocumentFormat format) {
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        int simple = 0;
        for (int i = 0; i < Integer.getInteger("texts", 10_000); i++) {
            StringBuilder lines = new StringBuilder();
            for (int left = random.nextInt(3); left >= 0; left--) {
                List.of(STARTS, WORDS, SEPARATORS, WORDS, ENDS)
                        .forEach(parts -> lines.append(parts.get(random.nextInt(parts.size()))));
            }
            String text = lines.toString();
            if (SimpleText.matches(format, text) && format.check(text, false).isEmpty()) {
                simple++;
                SpringDocuments loaded = SpringDocuments.load(format, text);
                assertThat(loaded.flaw()).as("seed %d: %s", seed, text).isNull();
                assertThat(loaded.documents()).as("seed %d: %s", seed, text).allMatch(one -> one.telling().isEmpty());
            }
        }
        assertThat(simple).isGreaterThan(200);
    }
}
