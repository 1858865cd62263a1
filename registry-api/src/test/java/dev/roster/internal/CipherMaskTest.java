package dev.roster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CipherMaskTest {
    /** {@code #x} stands for an encrypted secret, and {@code *} for the mask. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            a=#x b=#y, a=#x b=#y,      a=* b=*
            a=#x b=#y, a=#x b=#z,      a=* b=*(new)
            a=#x b=#y, a=#y b=#x,      a=*(new) b=*(new)
            a=#x b=#y, b=#y a=#x,      b=* a=*
            a=#x b=#y, c=1 a=#z b=#y,  c=1 a=*(new) b=*
            a=#x,      a=#x b=#y,      a=* b=*
            a=*,       a=*(new),       a=*(new)
            """)
    void marksOnlySecretsThatReplaceOthers(String before, String after, String shown) {
        assertThat(CipherMask.maskAfter(text(before), text(after))).isEqualTo(text(shown));
    }

    private static String text(String shortened) {
        return shortened.replace("*", "{cipher}***").replace("#", "{cipher}rs1.");
    }
}
