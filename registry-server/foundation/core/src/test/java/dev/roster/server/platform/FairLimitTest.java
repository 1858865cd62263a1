package dev.roster.server.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FairLimitTest {
    private final FairLimit<String> limit = new FairLimit<>(160);

    @Test
    void oneHolderMayFillItButNotTheReserve() {
        assertThat(limit.tryTake("fleet", 160)).isTrue();
        assertThat(limit.tryTake("fleet", 1)).isFalse();

        assertThat(Stream.of("ann", "ann", "bob", "eve").map(user -> limit.tryTake(user, 5))).containsExactly(true,
                false, true, false);
        assertThat(limit.total()).isEqualTo(170);
    }

    @Test
    void whoHoldsMostGetsNothingBackWhileOthersAreInTheReserve() {
        limit.take("fleet", 160);
        limit.take("ann", 5);

        limit.give("fleet", 5);
        assertThat(limit.room("fleet")).isZero();

        limit.give("ann", 5);
        assertThat(limit.room("fleet")).isEqualTo(5);
    }
}
