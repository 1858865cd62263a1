package dev.roster.console.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListingTest {

    @Test
    void numbersLinesWhateverEndsThem() {
        assertThat(around(1, "a\r\nb\n\nc").lines()).extracting(line -> line.number() + line.text())
                .containsExactly("1a", "2b", "3", "4c");
        assertThat(around(1, "").lines()).isEmpty();
    }

    @Test
    void showsThePartThatHasALine() {
        String content = "\n".repeat(4001);

        assertThat(Stream.of(Integer.MIN_VALUE, 2000, 2001, Integer.MAX_VALUE).map(line -> around(line, content)))
                .extracting(part -> part.first() + "-" + part.last())
                .containsExactly("1-2000", "1-2000", "2001-4000", "4001-4001");
    }

    @Test
    void cutsALongLineBetweenCharacters() {
        Listing listing = around(1, "x" + "𠮷".repeat(250_000));

        assertThat(listing.lines().getFirst().text()).hasSize(10_000).endsWith("𠮷…");
        assertThat(listing.complete()).isFalse();
    }

    private static Listing around(int line, String content) {
        return Listing.around(line, content, new LineNotes());
    }
}
