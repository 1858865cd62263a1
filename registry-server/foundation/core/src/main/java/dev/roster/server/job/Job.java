package dev.roster.server.job;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of a background job, to be completed before it is given to the {@link JobScheduler}.
 *
 * <p>A job's callbacks never overlap, and each sees what the previous one wrote, so their state needs no lock. They may
 * block. They run on varying threads, and their writes get no entry in the audit log.
 */
public final class Job {
    final String name;
    final Duration delay;
    final Task task;
    Duration initialDelay;
    boolean leaderOnly;
    BooleanSupplier condition = () -> true;
    Runnable whenSkipped = () -> {};
    @Nullable
    Runnable atStop;
    Shutdown shutdown = Shutdown.AWAIT;

    /** One run of a job. */
    @FunctionalInterface
    public interface Task {
        /** Returns whether more work is waiting, in which case the next run follows without a delay. */
        boolean run() throws InterruptedException;
    }

    /** When a job stops, and what happens to a run in progress. The store outlives all jobs. */
    public enum Shutdown {
        /** Stops before the web server and is interrupted: for jobs that wait for another machine. */
        INTERRUPT,
        /** Stops after the web server, and the shutdown waits for it. */
        AWAIT,
        /** Stops after the web server; a long run is not awaited, but interrupted when the scheduler closes. */
        ABANDON,
        /** Like {@link #AWAIT}, but after all other jobs, so that it can store what they leave behind. */
        AWAIT_LAST
    }

    private Job(String name, Duration initialDelay, Duration delay, Task task) {
        this.name = name;
        this.initialDelay = initialDelay;
        this.delay = delay;
        this.task = task;
    }

    /**
     * Declares a periodic job.
     *
     * @param name unique; appears in metrics, and as the thread's name
     * @param delay before the first run, and from the end of each run to the start of the next
     */
    public static Job every(String name, Duration delay, Runnable task) {
        return new Job(name, delay, delay, () -> {
            task.run();
            return false;
        });
    }

    /** Declares a job that starts at once, pauses only when it is idle or has failed, and is interrupted to stop. */
    public static Job loop(String name, Duration delay, Task task) {
        return new Job(name, Duration.ZERO, delay, task).shutdown(Shutdown.INTERRUPT);
    }

    /** Has the first run begin with the start, for a job whose result requests need. */
    public Job startingAtOnce() {
        initialDelay = Duration.ZERO;
        return this;
    }

    /** Skips the job unless this member is the leader. Leadership can still end during a run. */
    public Job leaderOnly() {
        leaderOnly = true;
        return this;
    }

    /** Skips the job while a condition is false. */
    public Job onlyIf(BooleanSupplier condition) {
        this.condition = condition;
        return this;
    }

    /** Sets what runs in place of each skipped run, such as dropping state that only a leader keeps up to date. */
    public Job whenSkipped(Runnable whenSkipped) {
        this.whenSkipped = whenSkipped;
        return this;
    }

    /** Sets what runs after the last run each time the job is stopped, on any member. */
    public Job atStop(Runnable atStop) {
        this.atStop = atStop;
        return this;
    }

    /** Sets when and how the job stops. */
    public Job shutdown(Shutdown shutdown) {
        this.shutdown = shutdown;
        return this;
    }
}
