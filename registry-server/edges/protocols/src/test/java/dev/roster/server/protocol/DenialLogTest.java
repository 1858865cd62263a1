package dev.roster.server.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DenialLogTest {
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

    private final DenialLog log = new DenialLog();

    @Test
    void logsEachMessageOnceAMinute() {
        assertThat(note(0, "a")).isTrue();
        assertThat(note(MINUTE - 1, "a")).isFalse();
        assertThat(note(MINUTE - 1, "b")).isTrue();
        assertThat(note(MINUTE, "a")).isTrue();
    }

    @Test
    void limitsTheMessagesOfAMinute() {
        assertThat(IntStream.range(0, 100).filter(i -> note(0, "reason " + i))).hasSize(DenialLog.MAX_PER_MINUTE);
        assertThat(note(MINUTE, "another")).isTrue();
    }

    private boolean note(long nanos, String reason) {
        return log.note(nanos, "nacos config.publish", "127.0.0.1", reason);
    }
}
