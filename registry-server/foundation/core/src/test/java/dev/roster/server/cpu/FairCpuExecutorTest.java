package dev.roster.server.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.cpu.FairCpuExecutor.WorkLimits;
import dev.roster.server.cpu.FairCpuExecutor.WorkRefusedException;
import dev.roster.server.store.Outcome;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FairCpuExecutorTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
    private final List<CountDownLatch> held = new ArrayList<>();
    private FairCpuExecutor work = new FairCpuExecutor(new WorkLimits(2, 8, LONG), meters);

    @AfterEach
    void close() {
        held.forEach(CountDownLatch::countDown);
        callers.shutdownNow();
        work.close();
    }

    private <T> Future<T> call(String holder, Callable<T> task) {
        return callers.submit(() -> work.call(holder, task));
    }

    /** Has a caller compute until the latch is opened; returns once it does. */
    private CountDownLatch hold(String holder) {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        held.add(end);
        call(holder, () -> {
            begun.countDown();
            end.await();
            return true;
        });
        Awaitility.await().until(() -> begun.getCount() == 0);
        return end;
    }

    private void awaitWaiting(int tasks) {
        Awaitility.await().until(() -> meters.get("roster.work.waiting").gauge().value() == tasks);
    }

    @Test
    void runsOnAPlatformThreadAndReturnsTheResult() throws Exception {
        assertThat(work.call("a", () -> Thread.currentThread().isVirtual() + Thread.currentThread().getName()))
                .isEqualTo("falseroster-work");
        assertThat(work.<Object>call("a", () -> null)).isNull();
    }

    @Test
    void throwsWhatTheTaskThrows() {
        assertThatThrownBy(() -> work.call("a", () -> {
            throw new IOException("as it is");
        })).isExactlyInstanceOf(IOException.class).hasMessage("as it is");
        assertThatThrownBy(() -> work.call("a", () -> {
            throw new StackOverflowError();
        })).isExactlyInstanceOf(StackOverflowError.class);
        Awaitility.await("what a task had is given back after its caller is told").until(() -> work.holders() == 0);
    }

    @Test
    void runsWhatATaskCallsAtOnce() throws Exception {
        work = new FairCpuExecutor(new WorkLimits(1, 1, LONG), new SimpleMeterRegistry());

        assertThat(work.<String>call("a", () -> work.call("a", () -> "inner"))).isEqualTo("inner");
    }

    @Test
    void leavesAThreadForOthers() throws Exception {
        hold("a");
        Future<String> second = call("a", () -> "second");
        awaitWaiting(1);

        assertThat(call("b", () -> "other").get()).isEqualTo("other");
        assertThat(second.isDone()).isFalse();

        held.getFirst().countDown();
        assertThat(second.get()).isEqualTo("second");
    }

    @Test
    void letsCallersTakeTurns() throws Exception {
        CountDownLatch first = hold("x");
        CountDownLatch second = hold("y");
        Queue<String> order = new ConcurrentLinkedQueue<>();
        List<Future<Boolean>> all = new ArrayList<>();
        for (String holder : List.of("a", "a", "a", "b")) {
            all.add(call(holder, () -> order.add(holder)));
            awaitWaiting(all.size());
        }

        first.countDown();
        for (Future<Boolean> one : all) {
            one.get();
        }

        assertThat(order).containsExactly("a", "b", "a", "a");
        second.countDown();
    }

    @Test
    void refusesWhatIsTooMuchAndKeepsRoomForOthers() throws Exception {
        hold("a");
        for (int i = 1; i <= 4; i++) {
            call("a", () -> "waits");
            awaitWaiting(i);
        }

        assertThatThrownBy(() -> work.call("a", () -> "too much")).isInstanceOf(WorkRefusedException.class);
        assertThat(work.<String>call("b", () -> "other")).isEqualTo("other");
        assertThat(meters.get("roster.work.refused").counter().count()).isEqualTo(1);
    }

    @Test
    void refusesWhatHasWaitedTooLong() throws Exception {
        work = new FairCpuExecutor(new WorkLimits(1, 8, Duration.ofMillis(20)), new SimpleMeterRegistry());
        CountDownLatch end = hold("a");

        assertThatThrownBy(() -> work.call("b", () -> "late")).isInstanceOf(WorkRefusedException.class)
                .hasMessageContaining("nothing was done");

        end.countDown();
        Awaitility.await().until(() -> work.holders() == 0);
    }

    @Test
    void computesMeanwhileWhatWaitsForTheStore() throws Exception {
        work = new FairCpuExecutor(new WorkLimits(1, 8, LONG), meters);
        CompletableFuture<String> stored = new CompletableFuture<>();
        Future<String> writer = call("a", () -> Outcome.await(stored));
        Awaitility.await().until(() -> stored.getNumberOfDependents() > 0);

        CountDownLatch end = hold("b");
        stored.complete("stored");
        assertThat(writer.isDone()).isFalse();

        end.countDown();
        assertThat(writer.get()).isEqualTo("stored");
        Awaitility.await().until(() -> work.holders() == 0);
    }
}
