package dev.roster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NearestNameTest {

    @Test
    void allowsTwoEditsAnywhere() {
        assertThat(List.of("abcdef", "cdef", "abcd", "xxabcdef", "abcdefxx", "bcdefx", "xbcdex", "abdcef", "acdf"))
                .allSatisfy(given -> assertThat(NearestName.among(List.of("abcdef"), given)).contains("abcdef"));
        assertThat(List.of("", "def", "xxxabcdef", "cdefx", "xbxdex", "cdefab"))
                .allSatisfy(given -> assertThat(NearestName.among(List.of("abcdef"), given)).isEmpty());
        assertThat(NearestName.among(List.of("ab"), "")).contains("ab");
        assertThat(NearestName.among(List.of(""), "ab")).contains("");
    }

    @Test
    void prefersTheClosestAndThenTheAlphabeticallyFirst() {
        assertThat(NearestName.among(List.of("sort", "aart", "fort", "wort"), "port")).contains("fort");
    }
}
