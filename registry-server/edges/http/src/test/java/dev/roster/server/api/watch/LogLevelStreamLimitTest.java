package dev.roster.server.api.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.admission.ConcurrencyLimits;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class LogLevelStreamLimitTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final SecretsAccess ACCESS = new SecretsAccess(Callers.of(Role.APPLICATION), null);

    @Test
    void streamsForLogLevelsAloneLeaveRoomForOthers() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        WatchStreams streams = new WatchStreams(
                new WatchLimits(4, 3, 10_000, 1000, Duration.ofSeconds(8), Duration.ofSeconds(2), HOUR),
                ConcurrencyLimits.of(1, 1, null, meters), EncoderFixture.encoder(JsonMapper.builder().build()),
                new MovableClock(), new ScheduledThreadPoolExecutor(0), new SplittableRandom(1), meters);
        streams.openForLogLevels("ann", ACCESS, HOUR);
        streams.openForLogLevels("bob", ACCESS, HOUR);

        assertThatThrownBy(() -> streams.openForLogLevels("eve", ACCESS, HOUR)).hasMessageContaining("only log levels");
        assertThat(streams.open("ann", ACCESS, HOUR).reader()).isEqualTo("ann");

        for (String reader : List.of("bob", "cat", "dan")) {
            streams.open(reader, ACCESS, HOUR);
        }
        assertThat(meters.get("roster.watch.streams").gauge().value()).as("two have made way").isEqualTo(4);
        assertThatThrownBy(() -> streams.open("eve", ACCESS, HOUR)).hasMessageContaining("its limit");
    }

    @Test
    void oneUserAtManyAddressesCannotTakeTheStreamsOfAll() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        WatchStreams streams = new WatchStreams(
                new WatchLimits(32, 3, 10_000, 1000, Duration.ofSeconds(8), Duration.ofSeconds(2), HOUR),
                ConcurrencyLimits.of(1, 1, null, meters), EncoderFixture.encoder(JsonMapper.builder().build()),
                new MovableClock(), new ScheduledThreadPoolExecutor(0), new SplittableRandom(1), meters);
        for (int i = 1; i <= 32; i++) {
            streams.open("batch at 127.0.0." + i, ACCESS, HOUR);
        }

        assertThatThrownBy(() -> streams.open("batch at 127.0.0.99", ACCESS, HOUR)).hasMessageContaining("its limit");
        assertThat(streams.open("orders at 127.0.0.99", ACCESS, HOUR)).isNotNull();
    }
}
