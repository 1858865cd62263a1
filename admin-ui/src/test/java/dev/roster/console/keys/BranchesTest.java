package dev.roster.console.keys;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BranchesTest {
    private static final Branches NONE = Branches.parse("");

    @Test
    void closesWhatIsInsideAndLeavesOpenWhatIsAbove() {
        Branches open = NONE.opening("a/").opening("a/b/c/").opening("a/b/d/").opening("ab/");

        assertThat(Branches.parse(open.toString())).isEqualTo(open);
        assertThat(open.closing("a/b/").tips()).containsExactly("ab/", "a/");
    }

    @Test
    void staysSmallWhateverIsOpened() {
        assertThat(Branches.parse("a/\tb/\tc/\td/\te/\t").opening("f/").tips()).containsExactly("c/", "d/", "e/", "f/");
        assertThat(NONE.opening("a/" + "b".repeat(200) + "/").tips()).containsExactly("a/");
    }
}
