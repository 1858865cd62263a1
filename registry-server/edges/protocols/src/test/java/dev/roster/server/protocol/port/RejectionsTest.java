package dev.roster.server.protocol.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.protocol.Limit;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class RejectionsTest {

    @Test
    void countsAllAndLogsEachLimitOnceAMinute() {
        MockClock clock = new MockClock();
        MeterRegistry meters = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
        Rejections rejections = new Rejections(meters);

        assertThat(rejections.note(Limit.MEMORY, "127.0.0.1", "first")).isTrue();
        clock.addSeconds(59);
        assertThat(rejections.note(Limit.MEMORY, "127.0.0.1", "second")).isFalse();
        assertThat(rejections.note(Limit.CALLS, "127.0.0.1", "another limit")).isTrue();
        clock.addSeconds(1);
        assertThat(rejections.note(Limit.MEMORY, "127.0.0.1", "third")).isTrue();

        assertThat(meters.counter("roster.protocol.rejected", "limit", "memory").count()).isEqualTo(3);
    }
}
