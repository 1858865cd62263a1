package dev.roster.console.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UploadsTest {
    private static final Upload FILE = new Upload("shop.zip", new byte[1]);

    private Instant now = Instant.EPOCH;
    private final InstantSource clock = () -> now;
    private final Uploads uploads = new Uploads(clock);

    @Test
    void letsFewFilesArriveAtOnceAndOneOfEachUser() {
        for (int i = 0; i < Uploads.MAX_ARRIVING; i++) {
            assertThat(uploads.takeTurn("team-" + i)).isTrue();
            assertThat(uploads.takeTurn("team-" + i)).isFalse();
        }
        assertThat(uploads.takeTurn("orders-lead")).isFalse();

        uploads.endTurn("team-0");

        assertThat(uploads.takeTurn("orders-lead")).isTrue();
    }

    @Test
    void keepsTheLastFileOfAUserForThatUserAndForAWhile() {
        String first = uploads.keep("orders-lead", FILE);
        String second = uploads.keep("orders-lead", FILE);

        assertThat(uploads.find("orders-lead", first)).isEmpty();
        assertThat(uploads.find("platform-oncall", second)).isEmpty();
        assertThat(uploads.find("orders-lead", second)).contains(FILE);
        now = now.plus(Uploads.KEPT_FOR);
        assertThat(uploads.find("orders-lead", second)).isEmpty();
    }

    @Test
    void dropsTheOldestToMakeRoom() {
        List<String> ids = IntStream.rangeClosed(0, Uploads.MAX_FILES).mapToObj(i -> uploads.keep("team-" + i, FILE))
                .toList();

        assertThat(uploads.find("team-0", ids.get(0))).isEmpty();
        assertThat(uploads.find("team-1", ids.get(1))).contains(FILE);
    }
}
