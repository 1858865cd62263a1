package dev.roster.server.job;

import dev.roster.server.job.Job.Shutdown;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Runs all background jobs. A job that blocks or fails stops no other, and never overlaps itself. Thread-safe. */
public final class JobScheduler implements AutoCloseable {
    private final Map<String, JobRunner> runners = new LinkedHashMap<>();
    private final JobExecutor executor;

    /**
     * Registers jobs and their metrics. None runs before it is started.
     *
     * @param isLeader whether this member is the leader now
     * @param executor is shut down when the scheduler closes
     */
    public JobScheduler(List<Job> jobs, BooleanSupplier isLeader, JobExecutor executor, InstantSource clock,
            MeterRegistry meters) {
        this.executor = executor;
        for (Job job : jobs) {
            if (runners.containsKey(job.name)) {
                throw new IllegalArgumentException("two jobs are named " + job.name);
            }
            runners.put(job.name, new JobRunner(job, isLeader, executor, clock, meters));
        }
    }

    /** Starts the jobs of one kind, also after they were stopped. */
    public void start(Shutdown kind) {
        runners(kind).forEach(JobRunner::start);
    }

    /** Stops the jobs of one kind. The result completes when a shutdown may go on. */
    public CompletableFuture<Void> stop(Shutdown kind) {
        List<JobRunner> stopping = runners(kind);
        var ended = CompletableFuture.allOf(stopping.stream().map(JobRunner::stop).toArray(CompletableFuture[]::new));
        if (kind == Shutdown.INTERRUPT) {
            stopping.forEach(JobRunner::abort);
        }
        return switch (kind) {
            case AWAIT, AWAIT_LAST -> ended;
            case INTERRUPT, ABANDON -> CompletableFuture.allOf();
        };
    }

    private List<JobRunner> runners(Shutdown kind) {
        return runners.values().stream().filter(runner -> runner.shutdown() == kind).toList();
    }

    /** Ends all jobs and interrupts runs in progress, without waiting for them. */
    @Override
    public void close() {
        runners.values().forEach(JobRunner::abort);
        executor.shutdown();
    }
}
