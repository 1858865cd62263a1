package dev.roster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkQueueTest {
    private final List<Runnable> started = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> reconciled = new ArrayList<>();
    private final Set<String> broken = new HashSet<>();
    private final Problems problems = new Problems(InstantSource.fixed(Instant.EPOCH));
    private final WorkQueue queue = new WorkQueue("Export of ", key -> {
        if (broken.contains(key)) {
            throw new SyncException("broken");
        }
        reconciled.add(key);
    }, problems, started::add, (_, task) -> timers.add(task));

    @Test
    void changesDuringARunCauseOneMoreAfterIt() {
        Stream.of("a", "a", "a").forEach(queue::add);
        assertThat(started).hasSize(1);
        run(started);
        assertThat(reconciled).containsExactly("a", "a");
    }

    @Test
    void changesOvertakePeriodicChecks() {
        Stream.of("a", "b", "c", "d").forEach(queue::recheck);
        queue.add("changed");
        run(started);
        assertThat(reconciled).containsExactly("a", "b", "changed", "c", "d");
    }

    @Test
    void aStreamOfChangesLeavesTurnsForPeriodicChecks() {
        IntStream.range(0, 100).forEach(i -> queue.add("changed" + i));
        Stream.of("a", "b").forEach(queue::recheck);

        run(started);

        assertThat(reconciled.subList(0, 20)).contains("a", "b");
    }

    @Test
    void aFailureIsReportedAndRetriedWithoutStoppingOthers() {
        broken.add("a");
        Stream.of("a", "b").forEach(queue::add);
        run(started);
        assertThat(problems.list()).containsExactly("Export of a, since 1970-01-01T00:00:00Z: broken");

        broken.clear();
        run(timers);
        run(started);
        assertThat(reconciled).containsExactly("b", "a");
        assertThat(problems.list()).isEmpty();
    }

    private static void run(List<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.removeFirst().run();
        }
    }
}
