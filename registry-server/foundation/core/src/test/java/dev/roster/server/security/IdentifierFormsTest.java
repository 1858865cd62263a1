package dev.roster.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Stored names and IDs must stay valid, so the checks accept exactly these regular expressions. */
class IdentifierFormsTest {

    private static final List<String> CANDIDATES = Stream.concat(IntStream.range(0, 70).mapToObj("a"::repeat),
            IntStream.range(0, 0x700).mapToObj(Character::toString)
                    .flatMap(one -> Stream.of(one, "a" + one, one + "a".repeat(15), "a".repeat(15) + one)))
            .toList();

    @Test
    void userNames() {
        for (String text : CANDIDATES) {
            assertThat(UserName.isValid(text)).as("'%s'", text).isEqualTo(text.matches("[a-z0-9][a-z0-9._-]{0,62}"));
        }
    }

    @Test
    void tokenIds() {
        for (String text : CANDIDATES) {
            if (text.matches("[0-9a-f]{16}")) {
                assertThat(new TokenId(text)).hasToString(text);
            } else {
                assertThat(catchThrowable(() -> new TokenId(text))).as("'%s'", text)
                        .isInstanceOf(InvalidArgumentException.class);
            }
        }
    }
}
