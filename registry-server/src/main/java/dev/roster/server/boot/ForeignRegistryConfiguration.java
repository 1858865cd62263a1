package dev.roster.server.boot;

import dev.roster.server.backup.RestoreSeed;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.lifecycle.EarlyVersionAgreement;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistryIndexes;
import dev.roster.server.store.Store;
import dev.roster.server.store.raft.AtomixReplicator;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What the protocols share that serve the registry. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol({Protocol.EUREKA, Protocol.CONSUL, Protocol.DNS, Protocol.NACOS})
class ForeignRegistryConfiguration {
    private static final Duration PAUSE = Duration.ofMillis(500);

    @Bean
    RegistryIndexes registryIndexes(Store store, ClusterView cluster, RestoreSeed seed, AtomixReplicator replicator,
            @Qualifier("watchExecutor") Executor executor, MeterRegistry meters) {
        BooleanSupplier caughtUp = () -> seed.isSettled() && cluster.state().caughtUp();
        // A virtual thread would keep its carrier from requests during a whole build. These threads end when they are idle.
        Executor following = Executors
                .newCachedThreadPool(Thread.ofPlatform().daemon().name("registry-index-", 0).factory());
        RegistryIndexes indexes = new RegistryIndexes(
                namespace -> new RegistryIndex(store, namespace, caughtUp, following, executor, System::nanoTime),
                meters);
        replicator.countCopy(indexes::bytes);
        return indexes;
    }

    @Bean
    Job registryIndexJob(RegistryIndexes indexes) {
        return Job.every("registry-index", PAUSE, indexes::refresh);
    }

    @Bean
    @ConditionalOnProtocol({Protocol.EUREKA, Protocol.CONSUL, Protocol.NACOS})
    Job earlyAgreementJob(Store store, ClusterView cluster) {
        return Job.every("data-version-agreement", PAUSE,
                new EarlyVersionAgreement(store, () -> cluster.state().isReady()));
    }
}
