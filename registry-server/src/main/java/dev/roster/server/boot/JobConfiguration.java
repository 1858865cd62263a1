package dev.roster.server.boot;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.job.Job.Shutdown;
import dev.roster.server.job.JobExecutor;
import dev.roster.server.job.JobScheduler;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Schedules every {@link Job} bean, and starts and stops the jobs with the server. */
@Configuration(proxyBeanMethods = false)
class JobConfiguration {

    /** Jobs whose number depends on the settings. */
    record JobList(List<Job> jobs) {}

    /** It depends on all jobs, so Spring closes it before anything that they use. */
    @Bean
    JobScheduler jobScheduler(List<Job> jobs, List<JobList> lists, ClusterView cluster, InstantSource clock,
            MeterRegistry meters) {
        List<Job> all = Stream.concat(jobs.stream(), lists.stream().flatMap(list -> list.jobs().stream())).toList();
        return new JobScheduler(all, cluster::isLeader, JobExecutor.platformThreads(), clock,
                meters);
    }

    @Bean
    SmartLifecycle jobsStoppedBeforeWebServer(JobScheduler scheduler) {
        return new Phase(scheduler, SmartLifecycle.DEFAULT_PHASE, Shutdown.INTERRUPT);
    }

    @Bean
    SmartLifecycle jobsStoppedAfterWebServer(JobScheduler scheduler) {
        return new Phase(scheduler, 0, Shutdown.AWAIT, Shutdown.ABANDON);
    }

    @Bean
    SmartLifecycle jobsStoppedLast(JobScheduler scheduler) {
        return new Phase(scheduler, -1, Shutdown.AWAIT_LAST);
    }

    /** Spring starts lower phases first, stops them last, and limits how long it waits for each. */
    private static final class Phase implements SmartLifecycle {
        private final JobScheduler scheduler;
        private final int phase;
        private final List<Shutdown> kinds;
        private volatile boolean running;

        Phase(JobScheduler scheduler, int phase, Shutdown... kinds) {
            this.scheduler = scheduler;
            this.phase = phase;
            this.kinds = List.of(kinds);
        }

        @Override
        public void start() {
            running = true;
            kinds.forEach(scheduler::start);
        }

        @Override
        public void stop() {
            stop(() -> {});
        }

        @Override
        public void stop(Runnable done) {
            running = false;
            var _ = CompletableFuture.allOf(kinds.stream().map(scheduler::stop).toArray(CompletableFuture[]::new))
                    .thenRun(done);
        }

        @Override
        public boolean isRunning() {
            return running;
        }

        @Override
        public int getPhase() {
            return phase;
        }
    }
}
