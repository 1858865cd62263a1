package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.job.Job;
import dev.roster.server.job.JobExecutor;
import dev.roster.server.job.JobScheduler;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.Tree;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

/** When a protocol's cleanup runs on the leader, with Consul's tombstones as the example. */
class ForeignStateJobsTest {

    @AutoClose
    private final LocalStore local = new LocalStore();

    @Test
    void runsIfTheProtocolIsOn() {
        assertThat(runsWith("consul")).isTrue();
    }

    @Test
    void runsWithoutTheProtocolOnlyIfItsDataIsStored() {
        store(Tree.Kind.ZOOKEEPER);
        assertThat(runsWith("zookeeper")).isFalse();

        store(Tree.Kind.CONSUL);
        assertThat(runsWith("zookeeper")).isTrue();
    }

    private void store(Tree.Kind kind) {
        local.store.commit(Txn.of(new PutKey(Tree.of(new NamespaceName("default"), kind).own("gone/a"), Value.EMPTY)))
                .join();
    }

    private boolean runsWith(String enabled) {
        ForeignStateConfiguration configuration = new ForeignStateConfiguration(
                ProtocolProperties.of(new MockEnvironment().withProperty("roster.protocol.enabled", enabled)),
                local.store);
        Job job = configuration.tombstoneJob(configuration.entries(local.store, new Scans(Runnable::run)));
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        ManualExecutor executor = new ManualExecutor();
        try (JobScheduler scheduler = new JobScheduler(List.of(job), () -> true, executor, local.clock, meters)) {
            scheduler.start(Job.Shutdown.AWAIT);
            executor.scheduled.removeFirst().run();
        }
        return !Double.isNaN(meters.get("roster.job.last.success").gauge().value());
    }

    /** Runs tasks on the calling thread, and only collects those with a delay. */
    private static final class ManualExecutor implements JobExecutor {

        final List<Runnable> scheduled = new ArrayList<>();

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void schedule(Runnable task, Duration delay) {
            scheduled.add(task);
        }

        @Override
        public void shutdown() {}
    }
}
