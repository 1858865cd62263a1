package dev.roster.server.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private final Schedule schedule = new Schedule(Duration.ofNanos(10), Duration.ofNanos(25));

    @Test
    void waitsForAPauseButNotForEver() {
        assertThat(schedule.left(0)).isEmpty();
        schedule.changed(100);
        schedule.changed(109);
        assertThat(schedule.left(110)).hasValue(9);
        schedule.changed(118);
        assertThat(schedule.left(120)).hasValue(5);
        assertThat(schedule.left(130)).hasValue(0);

        schedule.begun();

        assertThat(schedule.left(130)).isEmpty();
    }

    @Test
    void triesAgainEverLessOftenUntilAChangeOrASuccess() {
        List<Long> seconds = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            schedule.failed(0);
            seconds.add(Duration.ofNanos(schedule.left(0).orElseThrow()).toSeconds());
        }
        assertThat(seconds).containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L);

        schedule.changed(0);
        assertThat(schedule.left(0)).hasValue(10);
        schedule.begun();
        schedule.succeeded();
        assertThat(schedule.left(0)).isEmpty();
    }
}
