package dev.roster.server.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchingExecutorTest {

    private static final long SLOT = BatchingExecutor.SLOT.toNanos();

    @ParameterizedTest
    @ValueSource(ints = {500, 1000, 2000, 3000, 15_000})
    void slowerJobsComeToShareTheirSlotsWheneverTheyStarted(int millis) {
        Duration delay = Duration.ofMillis(millis);
        for (long start = -7; start < 7; start++) {
            long slot = start;
            for (int run = 0; run < 5; run++) {
                long end = slot * SLOT + 1_000_000;
                slot = BatchingExecutor.slotFor(end, delay);
                assertThat(slot * SLOT - end).isBetween(delay.toNanos(), delay.toNanos() * 5 / 4 + SLOT);
            }
            assertThat(slot % 5).isZero();
        }
    }

    @Test
    void aFrequentJobTakesTheNextSlot() {
        assertThat(BatchingExecutor.slotFor(1_000_000, Duration.ofMillis(100))).isOne();
    }
}
