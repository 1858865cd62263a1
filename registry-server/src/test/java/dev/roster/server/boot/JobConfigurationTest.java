package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.job.Job.Shutdown;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

class JobConfigurationTest {
    private final List<String> stopped = new CopyOnWriteArrayList<>();

    private Job job(String name, Shutdown shutdown) {
        return Job.every(name, Duration.ofDays(1), () -> {}).atStop(() -> stopped.add(name)).shutdown(shutdown);
    }

    /** A member whose removal is rejected stops its context and starts it again. */
    @Test
    void stopsJobsInOrderAndBeforeTheStoreClosesAlsoAfterARestart() {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.register(JobConfiguration.class);
            context.registerBean("last", Job.class, () -> job("last", Shutdown.AWAIT_LAST));
            context.registerBean(JobConfiguration.JobList.class,
                    () -> new JobConfiguration.JobList(List.of(job("first", Shutdown.AWAIT))));
            context.registerBean("store", AutoCloseable.class, () -> () -> stopped.add("store"));
            context.registerBean(ClusterView.class, () -> () -> {
                throw new AssertionError("no job is due");
            });
            context.registerBean(InstantSource.class, InstantSource::system);
            context.registerBean(SimpleMeterRegistry.class, () -> new SimpleMeterRegistry());
            context.refresh();

            context.stop();
            assertThat(stopped).containsExactly("first", "last");
            context.start();
        }

        assertThat(stopped).containsExactly("first", "last", "first", "last", "store");
    }
}
