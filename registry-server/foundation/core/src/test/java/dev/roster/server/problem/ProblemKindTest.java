package dev.roster.server.problem;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class ProblemKindTest {

    @Test
    void hasAStableTypeEndingInItsCode() {
        assertThat(ProblemKind.VERSION_MISMATCH.code()).isEqualTo("version-mismatch");
        assertThat(ProblemKind.VERSION_MISMATCH.type()).hasToString("https://roster.dev/problems/version-mismatch");
    }

    @Test
    void isLoudOnlyWhenTheServerIsToBlame() {
        assertThat(ProblemKind.values()).allSatisfy(kind -> assertThat(kind.level() == Level.ERROR)
                .isEqualTo(kind == ProblemKind.INTERNAL_ERROR));
    }
}
