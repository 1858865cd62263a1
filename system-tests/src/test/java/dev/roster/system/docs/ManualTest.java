package dev.roster.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's length, and examples that repeat tested ones. */
class ManualTest {
    private static final int MAX_WORDS = 55_000;
    private static final Pattern GENERATED = Pattern.compile("(?s)<!-- generated: .*?<!-- end -->");
    /** Anything between spaces that has a letter or a digit, in code too. */
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]\\S*");
    private static final Pattern CODE = Pattern.compile("(?ms)^```\\w+\\n(.*?)^```");

    @Test
    void writtenPagesStayShortEnoughToRead() {
        Map<String, Long> words = ProjectFiles.matching("(README[.\\w]*|helm/README|docs/.*)\\.md").stream()
                .collect(
                        Collectors.groupingBy(page -> ProjectFiles.name(page).replaceFirst("/[^/]*$", ""), TreeMap::new,
                                Collectors.summingLong(ManualTest::writtenWords)));

        assertThat(words.values().stream().mapToLong(Long::longValue).sum()).as("words in %s", words).isPositive()
                .isLessThanOrEqualTo(MAX_WORDS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"README", "docs/start/quickstart"})
    void translationsHaveTheExamplesOfTheOriginal(String page) {
        assertThat(examples(page + ".zh.md")).isNotEmpty().isEqualTo(examples(page + ".md"));
    }

    @Test
    void readmeConfiguresTheStarterAsTheQuickstartDoes() {
        assertThat(examples("README.md")).filteredOn(example -> example.startsWith("spring:")).singleElement()
                .asString()
                .isSubstringOf(String.join("", examples("docs/start/quickstart.md")));
    }

    private static long writtenWords(Path page) {
        String text = GENERATED.matcher(ProjectFiles.read(page)).replaceAll("");
        // This page is generated from its first section on.
        String written = page.endsWith("reference/commands.md") ? text.substring(0, text.indexOf("## ")) : text;
        return WORD.matcher(written).results().count();
    }

    private static List<String> examples(String page) {
        return CODE.matcher(ProjectFiles.read(ProjectFiles.ROOT.resolve(page))).results().map(block -> block.group(1))
                .toList();
    }
}
