package dev.roster.server.config.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.format.DocumentFormat;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.core.io.ByteArrayResource;

class DraftMergeTest {

    private static final String PROD = "---~spring.config.activate.on-profile: prod~";

    /** A tilde stands for a line feed. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TEXT       | a~b~c~           | A~b~c~           | a~b~C~           | A~b~C~
            TEXT       | a~b~             | A~b~             | a~B~             | A~B~
            TEXT       | a~b~             | a~B~             | a~B~             | a~B~
            TEXT       | a~b~c~           | b~c~             | a~b~c~d~         | b~c~d~
            TEXT       | a~b              | A~b              | a~B              | A~B
            YAML       | a: 1~b: 1~       | a: 2 # x~b: 1~   | a: 1~b: 2 # y~   | a: 2 # x~b: 2 # y~
            YAML       | m: {a: 1, b: 1}~ | m: {a: 2, b: 1}~ | m: {a: 1, b: 3}~ | m: {a: 2, b: 3}~
            JSON       | {"a": 1, "b": 1} | {"a": 2, "b": 1} | {"a": 1, "b": 3} | {"a": 2, "b": 3}
            YAML       | a: 1~b: 1~       | a: [~b: 1~       | a: 1~b: 2~       | a: [~b: 2~
            """)
    void takesBothEdits(DocumentFormat format, String base, String one, String other, String both) {
        assertThat(merge(format, base, one, other)).isEqualTo(new DraftMerge(lines(both), 0))
                .isEqualTo(merge(format, base, other, one));
    }

    @Test
    void takesTwoPropertiesThatAreAddedAtTheEnd() {
        DraftMerge merge = merge(DocumentFormat.YAML, "a: 1~", "a: 1~b: 2~", "a: 1~c: 3~");

        assertThat(merge.conflicts()).isZero();
        assertThat(merge.text().lines()).containsExactlyInAnyOrder("a: 1", "b: 2", "c: 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TEXT       | a~b~        | a~x~               | a~y~                | a~<x~=y~>
            TEXT       | a~b~        | a~                 | a~y~                | a~<=y~>
            YAML       | a: 1 # o~   | a: 2~              | a: 1 # their~       | <a: 2~=a: 1 # their~>
            YAML       | a: 1 # o~   | a: 2 # mine~       | a: 1 # their~       | <a: 2 # mine~=a: 1 # their~>
            YAML       | a: 1~b: 1~  | n: 1~a: 1~b: 1~    | a: 1~b: 1~n: 2~     | <n: 1~=>a: 1~b: 1~<=n: 2~>
            PROPERTIES | a 1~b 1~    | max-n 1~a 1~b 1~   | a 1~b 1~maxN 2~     | <max-n 1~=>a 1~b 1~<=maxN 2~>
            YAML       | a: 1~b: 1~  | m.n: 1~a: 1~b: 1~  | a: 1~b: 1~m:~ n: 1~ | <m.n: 1~=>a: 1~b: 1~m:~<= n: 1~>
            YAML       | a: 1~b: 1~  | a: 2~b: 1~         | a: 1~b: 1~---~a: 3~ | <a: 2~=>b: 1~---~<=a: 3~>
            """)
    void marksBothSidesOfAConflict(DocumentFormat format, String base, String yours, String theirs, String marked) {
        assertThat(merge(format, base, yours, theirs)).isEqualTo(new DraftMerge(
                lines(marked.replace("<", "<<<<<<< yours~").replace("=", "======= theirs~").replace(">",
                        ">>>>>>> end~")),
                (int) marked.chars().filter(c -> c == '<').count()));
    }

    @Test
    void letsNoValueOverrideOneOfTheOtherSide() {
        String base = "a: 1~" + PROD + "b: 1~---~c: 1~";
        String profile = base.replace("b: 1~", "b: 1~n: 1~");

        assertThat(List.of(merge(DocumentFormat.YAML, base, profile, base + "n: 2~"),
                merge(DocumentFormat.YAML, base, base.replace("a: 1", "a: 2"), base + "a: 1~")))
                .allMatch(merge -> merge.conflicts() > 0);
        assertThat(merge(DocumentFormat.YAML, base, base + "n: 2~", profile))
                .isEqualTo(new DraftMerge(lines("n: 2~" + profile), 0));
    }

    @Test
    void losesNoValueOrCommentThatOneSideAdded() {
        Random random = new Random(1);
        String base = lines("m:~  a: 0~  b: 0 # old~  c: 0~n:~  d: 0~  e: 0~");
        int clean = 0;
        for (int round = 0; round < 1_000; round++) {
            String yours = edited(base, "yours", random);
            String theirs = edited(base, "theirs", random);

            DraftMerge merge = DraftMerge.of(DocumentFormat.YAML, base, yours, theirs);

            assertThat(Pattern.compile("(yours|theirs)\\d+").matcher(yours + theirs).results().map(MatchResult::group))
                    .as(yours + theirs).allSatisfy(word -> assertThat(merge.text()).contains(word));
            if (merge.conflicts() == 0) {
                clean++;
                assertThat(load(merge.text())).as(yours + theirs)
                        .containsAll(Stream.concat(load(yours).stream(), load(theirs).stream())
                                .filter(one -> !one.endsWith("=0")).toList());
            }
        }
        assertThat(clean).isGreaterThan(300);
    }

    private static List<String> load(String yaml) {
        YamlPropertiesFactoryBean spring = new YamlPropertiesFactoryBean();
        spring.setResources(new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)));
        return Objects.requireNonNull(spring.getObject()).entrySet().stream().filter(one -> !one.getValue().equals(""))
                .map(Object::toString).toList();
    }

    private static String edited(String base, String side, Random random) {
        return base.lines().map(line -> {
            String word = side + random.nextInt(1000, 9999);
            return switch (line.endsWith(":") ? -1 : random.nextInt(16)) {
                case 0 -> "";
                case 1 -> line.replace("0", word) + "\n";
                case 2 -> line + " # " + word + "\n";
                case 3 -> "  # " + word + "\n" + line + "\n";
                case 4 -> line + "\n  " + word + ": 1\n";
                default -> line + "\n";
            };
        }).collect(Collectors.joining());
    }

    private static DraftMerge merge(DocumentFormat format, String base, String yours, String theirs) {
        return DraftMerge.of(format, lines(base), lines(yours), lines(theirs));
    }

    private static String lines(String text) {
        return text.replace('~', '\n');
    }
}
