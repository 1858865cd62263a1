package dev.roster.server.store.raft.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class RaftThreadWatchTest {

    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final Queue<Runnable> raftThread = new ArrayDeque<>();
    private long nanos = Long.MAX_VALUE - 1000;
    private final RaftThreadWatch watch = new RaftThreadWatch(raftThread::add, INTERVAL, () -> nanos);

    private void look(int times, Duration apart) {
        for (int i = 0; i < times; i++) {
            nanos += apart.toNanos();
            watch.look();
        }
    }

    @Test
    void countsUntilTheThreadRunsATask() {
        look(101, INTERVAL);
        assertThat(watch.blockedFor()).isEqualTo(Duration.ofSeconds(10));

        raftThread.remove().run();
        look(1, INTERVAL);
        assertThat(watch.blockedFor()).isZero();
    }

    /** A timer with a fixed rate makes up for the runs that a pause has cost, all at once. */
    @Test
    void aPauseOfTheProcessDoesNotCount() {
        look(1, INTERVAL);
        look(1, Duration.ofMinutes(1));
        look(600, Duration.ZERO);

        assertThat(watch.blockedFor()).isEqualTo(INTERVAL);
    }
}
