package dev.roster.server.boot;

import dev.roster.server.backup.RestoreSeed;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.registry.TrafficSplits;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistryIndexes;
import dev.roster.server.store.Store;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The registry index, shared by the protocols that offer service discovery. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol({Protocol.EUREKA, Protocol.CONSUL, Protocol.DNS, Protocol.NACOS})
class ForeignRegistryConfiguration {
    private static final Duration PAUSE = Duration.ofMillis(500);

    @Bean
    RegistryIndexes registryIndexes(Store store, ClusterView cluster, RestoreSeed seed, AtomixReplicator replicator,
            @Qualifier("watchExecutor") Executor executor, TrafficSplits splits, MeterRegistry meters) {
        BooleanSupplier caughtUp = () -> seed.isSettled() && cluster.state().caughtUp();
        // Platform threads, because building an index would occupy a carrier thread that requests need.
        Executor following = Executors
                .newCachedThreadPool(Thread.ofPlatform().daemon().name("registry-index-", 0).factory());
        RegistryIndexes indexes = new RegistryIndexes(
                namespace -> new RegistryIndex(store, namespace, splits, caughtUp, following, executor,
                        System::nanoTime),
                meters);
        replicator.countCopy(indexes::bytes);
        return indexes;
    }

    @Bean
    Job registryIndexJob(RegistryIndexes indexes) {
        return Job.every("registry-index", PAUSE, indexes::refresh).startingAtOnce();
    }
}
