package dev.roster.server.protocol.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RenewalTest {

    private final List<CompletableFuture<Void>> asked = new ArrayList<>();
    private long now;
    private final Renewal renewal = new Renewal(Duration.ofNanos(80), Duration.ofNanos(10), 0, () -> now, () -> {
        asked.add(new CompletableFuture<>());
        return asked.getLast();
    });

    @Test
    void answersNoMoreWhileTheLeaderIsSilent() {
        assertThat(answersAt(9)).isTrue();
        assertThat(asked).isEmpty();

        assertThat(List.of(answersAt(10), answersAt(31), answersAt(32))).containsExactly(true, true, false);
        assertThat(asked).hasSize(1);
    }

    @Test
    void countsALateRenewalFromWhenItWasAskedFor() {
        answersAt(10);
        now = 40;
        asked.getFirst().complete(null);

        assertThat(List.of(answersAt(41), answersAt(42))).containsExactly(true, false);
    }

    private boolean answersAt(long nanos) {
        now = nanos;
        return renewal.keepAlive();
    }
}
