package dev.roster.server.store.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedThreadsTest {
    private final Queue<Runnable> workers = new ArrayDeque<>();
    private final SharedThreads threads = new SharedThreads(workers::add);
    private final List<Integer> done = new ArrayList<>();

    @Test
    void runsAThousandTasksInOrderOnFewWorkers() {
        IntStream.range(0, 1000).forEach(task -> threads.execute(() -> done.add(task)));

        workers.remove().run();
        assertThat(done).as("before others have their turn").hasSize(SharedThreads.TASKS_PER_WORKER);
        int started = 1;
        for (; !workers.isEmpty(); started++) {
            workers.remove().run();
        }

        assertThat(done).isEqualTo(IntStream.range(0, 1000).boxed().toList());
        assertThat(started).isLessThanOrEqualTo(1000 / SharedThreads.TASKS_PER_WORKER + 2);
    }

    @Test
    void hasAnotherWorkerForWhatWaitsBehindATaskThatBlocks() {
        threads.execute(() -> {
            workers.remove().run();
            done.add(1);
        });
        threads.execute(() -> done.add(2));

        workers.remove().run();

        assertThat(done).containsExactly(2, 1);
    }

    @Test
    void goesOnAfterATaskThatThrows() {
        threads.execute(() -> {
            throw new IllegalStateException("a listener has failed");
        });
        threads.execute(() -> done.add(2));

        assertThatThrownBy(workers.remove()::run).hasMessage("a listener has failed");
        workers.remove().run();

        assertThat(done).containsExactly(2);
    }

    @Test
    void refusesTasksOnceTheThreadsDo() {
        SharedThreads stopped = new SharedThreads(_ -> {
            throw new RejectedExecutionException();
        });

        assertThatThrownBy(() -> stopped.execute(() -> done.add(1))).isInstanceOf(RejectedExecutionException.class);
        assertThatThrownBy(() -> stopped.execute(() -> done.add(2))).isInstanceOf(RejectedExecutionException.class);
    }
}
