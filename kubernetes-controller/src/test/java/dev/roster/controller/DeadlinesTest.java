package dev.roster.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DeadlinesTest {
    private final List<Long> limits = new ArrayList<>();
    private final List<Runnable> alarms = new ArrayList<>();
    private final Deadlines deadlines = new Deadlines((limit, alarm) -> {
        limits.add(limit.toSeconds());
        alarms.add(alarm);
        return new CompletableFuture<>();
    });

    @Test
    void slowWorkGetsMoreTimeUntilItCompletes() {
        assertThatThrownBy(() -> deadlines.run("a", this::overrun)).hasMessageContaining("30 s");
        assertThatThrownBy(() -> deadlines.run("a", this::overrun)).hasMessageContaining("60 s");
        List.of("b", "a", "a").forEach(subject -> deadlines.run(subject, () -> {}));

        assertThat(limits).containsExactly(30L, 60L, 30L, 120L, 30L);
    }

    @Test
    void noInterruptOutlastsItsTask() {
        deadlines.run("a", () -> alarms.getLast().run());
        deadlines.run("a", () -> {});
        alarms.getLast().run();

        assertThat(Thread.interrupted()).isFalse();
    }

    private void overrun() {
        alarms.getLast().run();
        if (Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("interrupted");
        }
    }
}
