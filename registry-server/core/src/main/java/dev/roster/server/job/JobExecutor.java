package dev.roster.server.job;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The timer and the threads of a {@link JobScheduler}. A task given to {@link #execute} must not wait for another. */
public interface JobExecutor extends Executor {

    /** Runs a task that does not block after a delay. */
    void schedule(Runnable task, Duration delay);

    /** Releases the threads, without waiting for them. */
    void shutdown();

    /**
     * Returns one timer thread and a pool that grows only while runs overlap, so to one thread per job at most.
     *
     * <p>Virtual threads are not preempted, and they share their few carriers with all requests: a job that computes
     * would hold up requests, and a flood of requests would hold up the jobs that expire sessions.
     */
    static JobExecutor platformThreads() {
        ScheduledExecutorService timer = Executors
                .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("job-timer").factory());
        ExecutorService pool = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("job-", 0).factory());
        return new JobExecutor() {
            @Override
            public void execute(Runnable task) {
                pool.execute(task);
            }

            @Override
            public void schedule(Runnable task, Duration delay) {
                var _ = timer.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
            }

            @Override
            public void shutdown() {
                timer.shutdownNow();
                pool.shutdownNow();
            }
        };
    }
}
