package dev.roster.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Examples of the manual that repeat tested ones. */
class ManualTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^```\\w+\\n(.*?)^```");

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

    private static List<String> examples(String page) {
        return CODE.matcher(ProjectFiles.read(ProjectFiles.ROOT.resolve(page))).results().map(block -> block.group(1))
                .toList();
    }
}
