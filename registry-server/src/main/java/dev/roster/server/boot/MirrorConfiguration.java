package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.curator.DiscoveryMirror;
import dev.roster.server.curator.DiscoveryRoots;
import dev.roster.server.job.Job;
import dev.roster.server.kv.znodes.Znodes;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Copies services from znodes to the registry, also where ZooKeeper's protocol is off: that member may lead. */
@Configuration(proxyBeanMethods = false)
class MirrorConfiguration {

    @Bean
    DiscoveryRoots discoveryRoots(ProtocolProperties protocols) {
        return new DiscoveryRoots(new NamespaceName(protocols.zookeeper().namespace()),
                protocols.zookeeper().discoveryRoots());
    }

    @Bean
    Job discoveryMirrorJob(Store store, Znodes znodes, DiscoveryRoots roots, ServiceCatalog catalog,
            @Qualifier("watchExecutor") Executor executor, MeterRegistry meters) {
        DiscoveryMirror mirror = new DiscoveryMirror(store, znodes, roots, catalog, executor, meters);
        return Job.every("discovery-mirror", Duration.ofMillis(200), mirror::reconcile).leaderOnly()
                .whenSkipped(mirror::reset);
    }
}
