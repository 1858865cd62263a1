package dev.roster.console.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergeTest {

    /** A dot stands for a line feed. */
    @ParameterizedTest
    @CsvSource({"a.b.c., A.b.c., a.b.C., A.b.C.", "a.b., A.b., a.B., A.B.", "a.b., a.B., a.B., a.B.",
            "a.b.c., b.c., a.b.c.d., b.c.d.", "a.b., x.y.a.b., a.B., x.y.a.B.", "a.b., a.B, a.b.c., a.B.c.",
            "a.b, A.b, a.B, A.B"})
    void takesBothEdits(String base, String one, String other, String both) {
        assertThat(Merge.of(lines(base), lines(one), lines(other))).isEqualTo(new Merge(lines(both), 0))
                .isEqualTo(Merge.of(lines(base), lines(other), lines(one)));
    }

    @ParameterizedTest
    @CsvSource({"a.b., a.x., a.y., x., y.", "a., a.x, a.y, x., y.", "a.b., a., a.y., '', y.",
            "a.b.c., a.x., a.b.y., x., b.y."})
    void keepsBothSidesOfAConflict(String base, String one, String other, String first, String second) {
        Merge merge = Merge.of(lines(base), lines(one), lines(other));

        assertThat(merge).isEqualTo(
                new Merge(lines("a.<<<<<<< yours." + first + "======= theirs." + second + ">>>>>>> end."), 1));
        assertThat(Merge.firstMark(merge.text())).isEqualTo(2);
    }

    @Test
    void losesNoLineThatOneSideAddedOrBothKept() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            String base = lines("0.1.2.3.4.5.6.7.");
            String one = edited(base, "x", random);
            String other = edited(base, "y", random);
            List<String> kept = other.lines().toList();

            assertThat(Merge.of(base, one, other).text().lines())
                    .containsAll(one.lines().filter(line -> line.startsWith("x") || kept.contains(line)).toList())
                    .containsAll(other.lines().filter(line -> line.startsWith("y")).toList());
            assertThat(Merge.of(base, one, base)).isEqualTo(new Merge(one, 0));
        }
    }

    private static String edited(String base, String mark, Random random) {
        StringBuilder text = new StringBuilder();
        base.lines().forEach(line -> text.append(random.nextInt(4) == 0 ? "" : line + "\n")
                .append(random.nextInt(4) == 0 ? mark + line + "\n" : ""));
        return text.toString();
    }

    private static String lines(String dotted) {
        return dotted.replace('.', '\n');
    }
}
