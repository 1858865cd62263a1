package dev.roster.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.roster.server.ReadsOutput;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.job.Job.Shutdown;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;

@ReadsOutput
class JobSchedulerTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MOMENT = Duration.ofMillis(1);

    private final MovableClock clock = new MovableClock();
    private final ManualExecutor executor = new ManualExecutor();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final AtomicBoolean leader = new AtomicBoolean(true);
    private final List<String> events = new ArrayList<>();
    private JobScheduler scheduler;

    /**
     * Has no threads: tasks run on the test's thread when it lets time pass. A job that lets time pass stands for one
     * that blocks.
     */
    private final class ManualExecutor implements JobExecutor {
        private record Timer(Instant due, Runnable task) {}

        private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparing(Timer::due));
        private final Queue<Runnable> ready = new ArrayDeque<>();
        private boolean rejects;

        @Override
        public void execute(Runnable task) {
            if (rejects) {
                throw new RejectedExecutionException("no thread");
            }
            ready.add(task);
        }

        @Override
        public void schedule(Runnable task, Duration delay) {
            timers.add(new Timer(clock.instant().plus(delay), task));
        }

        @Override
        public void shutdown() {
            rejects = true;
        }
    }

    private void pass(Duration time) {
        Instant end = clock.instant().plus(time);
        while (!executor.ready.isEmpty() || (!executor.timers.isEmpty() && !executor.timers.peek().due.isAfter(end))) {
            if (executor.ready.isEmpty()) {
                advanceTo(executor.timers.peek().due);
                executor.timers.remove().task.run();
            } else {
                executor.ready.remove().run();
            }
        }
        advanceTo(end);
    }

    private void advanceTo(Instant time) {
        if (time.isAfter(clock.instant())) {
            clock.advance(Duration.between(clock.instant(), time));
        }
    }

    private void start(Job... jobs) {
        scheduler = new JobScheduler(List.of(jobs), leader::get, executor, clock, meters);
        List.of(Shutdown.values()).forEach(scheduler::start);
    }

    private Runnable note(String event) {
        return () -> events.add(event);
    }

    private double lastSuccess() {
        return meters.get("roster.job.last.success").tag("name", "a").gauge().value();
    }

    private double failures() {
        return meters.get("roster.job.failures").tag("name", "a").counter().count();
    }

    private double now() {
        return clock.millis() / 1000.0;
    }

    @Test
    void waitsTheDelayBeforeTheFirstRunAndAfterEachRun() {
        List<Duration> starts = new ArrayList<>();
        Instant begin = clock.instant();
        start(Job.every("a", SECOND, () -> {
            starts.add(Duration.between(begin, clock.instant()));
            pass(SECOND.multipliedBy(3));
        }));
        assertThat(lastSuccess()).isNaN();

        pass(SECOND.multipliedBy(9));

        assertThat(starts).map(Duration::toSeconds).containsExactly(1L, 5L, 9L);
        assertThat(lastSuccess()).isEqualTo(now());
    }

    @Test
    void aPeriodicJobCanStartAtOnce() {
        start(Job.every("b", SECOND, note("b")), Job.every("a", SECOND, note("a")).startingAtOnce());

        pass(MOMENT);

        assertThat(events).containsExactly("a");
    }

    @Test
    void aLoopStartsAtOnceAndPausesOnlyWhenIdle() {
        start(Job.loop("a", SECOND, () -> events.add("run") && events.size() < 3));

        pass(SECOND.minus(MOMENT));
        assertThat(events).hasSize(3);
        pass(MOMENT);
        assertThat(events).hasSize(4);
    }

    @Test
    void aBlockedJobDelaysNoOtherAndDoesNotOverlapItselfEvenAfterARestart() {
        start(Job.every("a", SECOND, () -> {
            events.add("begin");
            if (events.size() == 1) {
                var _ = scheduler.stop(Shutdown.ABANDON);
                scheduler.start(Shutdown.ABANDON);
                pass(SECOND.multipliedBy(3));
            }
            events.add("end");
        }).shutdown(Shutdown.ABANDON), Job.every("b", SECOND.plus(MOMENT), note("b")));

        pass(SECOND);

        assertThat(events).containsExactly("begin", "b", "b", "b", "end", "begin", "end");
        assertThat(executor.timers).as("one timer for each job").hasSize(2);
    }

    @Test
    void aLeaderOnlyJobNeitherSucceedsNorFailsOnAFollower() {
        leader.set(false);
        start(Job.every("a", SECOND, note("run")).leaderOnly().whenSkipped(note("reset")));
        pass(SECOND);
        assertThat(lastSuccess()).isNaN();

        leader.set(true);
        pass(SECOND);
        assertThat(lastSuccess()).isEqualTo(now());

        leader.set(false);
        pass(SECOND);
        assertThat(lastSuccess()).as("an old time would look like a job that hangs").isNaN();
        assertThat(failures()).isZero();
        assertThat(events).containsExactly("reset", "run", "reset");
    }

    @Test
    void aFrequentJobSlowsDownOnlyWhileItIsSkipped() {
        leader.set(false);
        start(Job.every("a", Duration.ofMillis(100), note("run")).leaderOnly().whenSkipped(note("skip")));
        pass(SECOND);
        assertThat(events).containsExactly("skip", "skip");

        leader.set(true);
        pass(SECOND);
        assertThat(events).filteredOn("run"::equals).hasSize(10);
    }

    @Test
    void skipsAJobWhileItsConditionIsFalse() {
        AtomicBoolean ready = new AtomicBoolean();
        start(Job.every("a", SECOND, note("run")).onlyIf(ready::get));
        pass(SECOND);
        assertThat(lastSuccess()).isNaN();

        ready.set(true);
        pass(SECOND);

        assertThat(events).containsExactly("run");
    }

    @Test
    void countsEveryFailureAndLogsARepeatedOneOnce(CapturedOutput output) {
        Queue<Throwable> script = new ArrayDeque<>(
                List.of(new StoreUnavailableException(SECOND), new IllegalStateException("first"),
                        new IllegalStateException("repeated"), new StackOverflowError("different")));
        start(Job.every("a", SECOND, () -> {
            switch (script.poll()) {
                case RuntimeException e -> throw e;
                case Error e -> throw e;
                case null, default -> events.add("run");
            }
        }));

        pass(SECOND.multipliedBy(4));
        assertThat(failures()).isEqualTo(4);
        assertThat(lastSuccess()).isZero();
        pass(SECOND);
        double succeeded = now();
        script.add(new StackOverflowError("after a success"));
        pass(SECOND);

        assertThat(lastSuccess()).isEqualTo(succeeded);
        assertThat(output.getAll().lines().filter(line -> line.contains("Job a failed and is retried"))).hasSize(3);
    }

    @Test
    void retriesWhenNoThreadCanBeCreated() {
        start(Job.every("a", SECOND, note("run")));
        executor.rejects = true;
        pass(SECOND);
        executor.rejects = false;
        pass(SECOND);

        assertThat(failures()).isEqualTo(1);
        assertThat(events).containsExactly("run");
    }

    @ParameterizedTest
    @EnumSource(names = {"AWAIT", "AWAIT_LAST"})
    void aStopWaitsForTheRunAndThenForTheFinalAction(Shutdown kind) {
        start(Job.every("a", SECOND, () -> {
            var _ = scheduler.stop(kind).thenRun(note("stopped"));
            pass(SECOND);
            events.add("interrupted: " + Thread.currentThread().isInterrupted());
        }).atStop(note("final")).shutdown(kind));

        pass(SECOND.multipliedBy(5));

        assertThat(events).containsExactly("interrupted: false", "final", "stopped");
    }

    @Test
    void aFinalActionThatFailsStillEndsTheStop() {
        start(Job.every("a", SECOND, note("run")).atStop(() -> {
            throw new StoreUnavailableException(SECOND);
        }));

        CompletableFuture<Void> stopped = scheduler.stop(Shutdown.AWAIT);
        pass(MOMENT);

        assertThat(stopped).isCompleted();
        assertThat(failures()).isEqualTo(1);
    }

    @Test
    void aStopInterruptsALoopWithoutCountingAFailure() {
        start(Job.loop("a", SECOND, () -> {
            events.add("stop is done: " + scheduler.stop(Shutdown.INTERRUPT).isDone());
            // Does not wait: it only throws if the stop has interrupted this thread.
            Thread.sleep(Duration.ZERO);
            return events.add("not interrupted");
        }));

        pass(SECOND.multipliedBy(5));

        assertThat(events).containsExactly("stop is done: true");
        assertThat(failures()).isZero();
    }

    @Test
    void anAbandonedRunIsInterruptedOnlyAtTheClose() {
        start(Job.every("a", SECOND, () -> {
            events.add("stop is done: " + scheduler.stop(Shutdown.ABANDON).isDone());
            events.add("interrupted: " + Thread.currentThread().isInterrupted());
            scheduler.close();
            events.add("interrupted: " + Thread.currentThread().isInterrupted());
        }).shutdown(Shutdown.ABANDON), Job.every("b", SECOND.plus(MOMENT), note("b")));

        pass(SECOND.multipliedBy(5));

        assertThat(events).containsExactly("stop is done: true", "interrupted: false", "interrupted: true");
        assertThat(lastSuccess()).isZero();
        assertThat(meters.get("roster.job.failures").counters()).allMatch(counter -> counter.count() == 0);
        assertThat(Thread.interrupted()).as("the thread's next job").isFalse();
    }

    @Test
    void rejectsTwoJobsWithOneName() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> start(Job.every("a", SECOND, note("1")), Job.every("a", SECOND, note("2"))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void realThreadsRunAJobWhileOthersBlock(boolean atOnce) throws Exception {
        int blocking = Runtime.getRuntime().availableProcessors() + 2;
        var allRun = new CountDownLatch(blocking);
        AtomicReference<Thread> thread = new AtomicReference<>();
        List<Job> jobs = new ArrayList<>();
        for (int i = 0; i < blocking; i++) {
            AtomicBoolean blocks = new AtomicBoolean(atOnce);
            jobs.add(Job.loop("blocking-" + i, SECOND, () -> {
                if (!blocks.getAndSet(true)) {
                    // The second runs are due together, and begin on one thread.
                    return false;
                }
                thread.set(Thread.currentThread());
                allRun.countDown();
                // Stands for a job that blocks until it is interrupted.
                Thread.sleep(Duration.ofDays(1));
                return false;
            }));
        }

        try (var real = new JobScheduler(jobs, leader::get, JobExecutor.platformThreads(), clock, meters)) {
            real.start(Shutdown.INTERRUPT);

            assertThat(allRun.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(thread.get().getName()).startsWith("blocking-");
            assertThat(thread.get().isVirtual()).isFalse();
        }
        assertThat(thread.get().join(Duration.ofMinutes(1))).as("ended by the close").isTrue();
    }
}
