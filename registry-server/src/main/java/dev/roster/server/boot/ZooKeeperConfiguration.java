package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.znodes.Znodes;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.protocol.zookeeper.ZooKeeperEdge;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.ZooKeeperProperties;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** ZooKeeper's tree and protocol. The tree is there also where the protocol is off: that member may lead, and then reaps. */
@Configuration(proxyBeanMethods = false)
class ZooKeeperConfiguration {

    /** The part of the heap that watches may take, by division. */
    private static final int WATCHES_PART = 8;

    private final ZooKeeperProperties properties;

    ZooKeeperConfiguration(ProtocolProperties protocols) {
        this.properties = protocols.zookeeper();
    }

    @Bean
    Znodes znodes(Store store, KeyQuota quota, KeyLeases leases, Scans scans, SecureRandom random, InstantSource clock,
            @Qualifier("watchExecutor") Executor executor, MeterRegistry meters, Optional<Znodes.Vouching> vouching) {
        return new Znodes(new NamespaceName(properties.namespace()),
                new Znodes.Parts(store, quota, leases, scans, random::nextLong, clock, executor, meters),
                vouching.orElse((_, _) -> false), Runtime.getRuntime().maxMemory() / WATCHES_PART);
    }

    @Bean
    Job znodeWatchJob(Znodes znodes) {
        return Job.every("znode-watches", Duration.ofMillis(200), znodes::advance);
    }

    @Bean
    Job ephemeralZnodeJob(Znodes znodes) {
        return Job.every("ephemeral-znodes", Duration.ofMillis(200), znodes.reaper()::reapEphemerals).leaderOnly()
                .whenSkipped(znodes.reaper()::reset);
    }

    @Bean
    Job idleZnodeJob(Znodes znodes) {
        return Job.every("idle-znodes", properties.containerCheckInterval(), znodes.reaper()::reapIdle).leaderOnly();
    }

    @Bean
    @ConditionalOnProtocol(Protocol.ZOOKEEPER)
    Routes zooKeeperRoutes(CallPipelines gates, Znodes znodes, ClusterView cluster) {
        return new ZooKeeperEdge(gates.of(Protocol.ZOOKEEPER), znodes, cluster, properties.minSessionTimeout(),
                properties.maxSessionTimeout(),
                System::nanoTime).routes();
    }
}
