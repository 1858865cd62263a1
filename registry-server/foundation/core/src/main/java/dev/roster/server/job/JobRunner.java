package dev.roster.server.job;

import dev.roster.server.security.AuditContext;
import dev.roster.server.store.StoreException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one job and keeps its metrics. Thread-safe. */
final class JobRunner {
    private static final Logger log = LoggerFactory.getLogger(JobScheduler.class);

    /** A job that is skipped, as most are on a follower, does not wake its member more often than this. */
    private static final Duration MIN_DELAY_WHILE_SKIPPED = Duration.ofMillis(500);

    private final Job job;
    private final BooleanSupplier isLeader;
    private final JobExecutor executor;
    private final InstantSource clock;
    private final Counter failures;
    /** Seconds since 1970. NaN while the job is not due to run on this member, and 0 until it has succeeded here. */
    private volatile double lastSuccess = Double.NaN;
    private volatile @Nullable Class<?> lastFailure;

    // Guarded by this.
    /** Stands for the current start, so that a timer from before a stop does nothing. Null while stopped. */
    private @Nullable Object currentStart;
    /** The end of the chain of steps, which keeps them from overlapping. It never fails. */
    private CompletableFuture<Boolean> lastStep = CompletableFuture.completedFuture(false);
    private @Nullable Thread thread;
    private boolean aborted;

    JobRunner(Job job, BooleanSupplier isLeader, JobExecutor executor, InstantSource clock,
            MeterRegistry meters) {
        this.job = job;
        this.isLeader = isLeader;
        this.executor = executor;
        this.clock = clock;
        // The tag is not called "job", because Prometheus sets that label itself.
        this.failures = Counter.builder("roster.job.failures").tag("name", job.name)
                .description("Failed runs of a background job; a few are normal at startup and during elections")
                .register(meters);
        Gauge.builder("roster.job.last.success", this, runner -> runner.lastSuccess).tag("name", job.name)
                .baseUnit("seconds")
                .description("Unix time of a job's last success; 0 until a run succeeds, NaN before the first run"
                        + " and while this member skips the job")
                .register(meters);
    }

    Job.Shutdown shutdown() {
        return job.shutdown;
    }

    synchronized void start() {
        if (currentStart == null) {
            currentStart = new Object();
            schedule(currentStart, job.initialDelay);
        }
    }

    /** The result completes after the run in progress and the job's final action. */
    synchronized CompletableFuture<Boolean> stop() {
        Runnable atStop = currentStart == null ? null : job.atStop;
        currentStart = null;
        return atStop == null ? lastStep : enqueue(() -> {
            atStop.run();
            return false;
        });
    }

    /** Prevents further runs, and interrupts the one in progress. */
    synchronized void abort() {
        currentStart = null;
        if (thread != null) {
            aborted = true;
            thread.interrupt();
        }
    }

    private synchronized boolean isCurrent(Object start) {
        return start.equals(currentStart);
    }

    private synchronized boolean isAborted() {
        return aborted;
    }

    private synchronized void schedule(Object start, Duration delay) {
        if (isCurrent(start)) {
            executor.schedule(() -> fire(start), delay);
        }
    }

    private synchronized void fire(Object start) {
        if (isCurrent(start)) {
            var _ = enqueue(() -> isCurrent(start) && run())
                    .thenAccept(more -> schedule(start, more ? Duration.ZERO : nextDelay()));
        }
    }

    private Duration nextDelay() {
        boolean skipped = Double.isNaN(lastSuccess);
        return skipped && job.delay.compareTo(MIN_DELAY_WHILE_SKIPPED) < 0 ? MIN_DELAY_WHILE_SKIPPED : job.delay;
    }

    private boolean run() throws InterruptedException {
        if ((job.leaderOnly && !isLeader.getAsBoolean()) || !job.condition.getAsBoolean()) {
            lastSuccess = Double.NaN;
            job.whenSkipped.run();
            return false;
        }
        if (Double.isNaN(lastSuccess)) {
            lastSuccess = 0;
        }
        boolean more = job.task.run();
        if (!isAborted()) {
            lastSuccess = clock.millis() / 1000.0;
            lastFailure = null;
        }
        return more;
    }

    /** Whatever goes wrong, even an {@link Error} or the lack of a thread, the next run is still scheduled. */
    private synchronized CompletableFuture<Boolean> enqueue(Job.Task step) {
        lastStep = lastStep.thenApplyAsync(_ -> execute(step), executor).exceptionally(failure -> {
            report(Objects.requireNonNullElse(failure.getCause(), failure));
            return false;
        });
        return lastStep;
    }

    private boolean execute(Job.Task step) {
        Thread worker = Thread.currentThread();
        String idleName = worker.getName();
        worker.setName(job.name);
        setThread(worker);
        try {
            AuditContext.beginWithoutEntry();
            return step.run();
        } catch (InterruptedException | RuntimeException e) {
            if (!isAborted()) {
                throw new CompletionException(e);
            }
            log.debug("Job {} was interrupted to stop", job.name, e);
            return false;
        } finally {
            setThread(null);
            // An interrupt was meant for this step, not for the thread's next job.
            var _ = Thread.interrupted();
            worker.setName(idleName);
        }
    }

    private synchronized void setThread(@Nullable Thread worker) {
        thread = worker;
        aborted = false;
    }

    /** Logs a repeated failure once. The store rejects writes in every election, and reports lasting causes itself. */
    private void report(Throwable failure) {
        failures.increment();
        if (failure instanceof StoreException && !(failure instanceof StoreException.InvalidCommandException)) {
            log.debug("Job {} is retried when the store is available", job.name, failure);
        } else if (failure.getClass().equals(lastFailure)) {
            log.debug("Job {} failed again", job.name, failure);
        } else {
            lastFailure = failure.getClass();
            log.error("Job {} failed and is retried", job.name, failure);
        }
    }
}
