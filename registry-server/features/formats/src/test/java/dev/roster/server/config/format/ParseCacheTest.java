package dev.roster.server.config.format;

import static dev.roster.server.config.format.DocumentFormat.PROPERTIES;
import static dev.roster.server.config.format.DocumentFormat.YAML;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ParseCacheTest {
    private final String text = "id: " + UUID.randomUUID();
    private final List<String> parsed = new ArrayList<>();
    private final ParseCache.Reader<Integer> reader = new ParseCache.Reader<>((format, content) -> {
        parsed.add(format + " " + content);
        return content.length();
    }, _ -> 0);

    /** Each request has its own instance of a text. */
    private static String copy(String text) {
        return new String(text.toCharArray());
    }

    @Test
    void parsesAStoredTextOnceForAllWhoHaveAnEqualOne() {
        reader.read(YAML, ParseCache.stored(copy(text)));
        reader.read(YAML, ParseCache.stored(copy(text)));
        reader.read(YAML, copy(text));

        assertThat(parsed).hasSize(1);
    }

    @Test
    void tellsContentsAndFormatsApart() {
        reader.read(YAML, ParseCache.stored(text));
        reader.read(PROPERTIES, text);
        reader.read(YAML, ParseCache.stored(text + "1"));

        assertThat(parsed).containsExactly("YAML " + text, "PROPERTIES " + text, "YAML " + text + "1");
    }

    @Test
    void keepsNoOtherTextSinceItMayHaveASecret() {
        reader.read(YAML, copy(text));
        reader.read(YAML, copy(text));

        assertThat(parsed).hasSize(2);
    }

    @Test
    void keepsAMergeOnlyIfBothTextsAreStored() {
        List<String> merged = new ArrayList<>();
        for (String other : List.of(copy("a: 1"), copy("a: 1"), ParseCache.stored(copy("b: 1")),
                ParseCache.stored(copy("b: 1")))) {
            reader.read(YAML, ParseCache.merge(ParseCache.stored(copy(text)), other, "append", () -> {
                merged.add(other);
                return new ParseCache.Merged<>(text + "\n" + other, List.of());
            }).content());
        }

        assertThat(merged).containsExactly("a: 1", "a: 1", "b: 1");
        assertThat(parsed).hasSize(3);
    }

    @Test
    void staysWithinItsShareOfTheHeap() {
        ParseCache.Reader<Integer> heavy = new ParseCache.Reader<>((_, _) -> 0, _ -> ParseCache.MAX_BYTES / 3);
        for (int i = 0; i < 10; i++) {
            heavy.read(YAML, ParseCache.stored(text + i));
        }

        assertThat(ParseCache.weight()).isBetween(ParseCache.MAX_BYTES / 3, ParseCache.MAX_BYTES);
    }
}
