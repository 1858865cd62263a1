package dev.roster.server.job;

import dev.roster.server.security.AuditContext;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** The timer and the threads of a {@link JobScheduler}. A task that blocks must not hold up the others. */
public interface JobExecutor extends Executor {

    /** Runs a task that does not block after a delay, or slightly later. */
    void schedule(Runnable task, Duration delay);

    /** Releases the threads, without waiting for them. */
    void shutdown();

    /** Returns threads for the work that a job hands off. Like the job's own, their writes get no entry in the audit log. */
    static Executor threadsOf(String job) {
        return task -> Thread.ofPlatform().daemon().name(job).start(() -> {
            AuditContext.beginWithoutEntry();
            task.run();
        });
    }

    /**
     * Returns one timer thread and a pool that grows only while runs block, so to one thread per job at most.
     *
     * <p>Virtual threads are not preempted, and they share their few carriers with all requests: a job that computes
     * would hold up requests, and a flood of requests would hold up the jobs that expire sessions.
     */
    static JobExecutor platformThreads() {
        return new BatchingExecutor(
                Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("job-timer").factory()),
                Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("job-", 0).factory()),
                System::nanoTime);
    }
}
