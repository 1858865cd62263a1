package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.etcd2.NodeTree;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The tree of etcd v2. It is there also where the protocol is off: that member may lead, and then lets its nodes expire. */
@Configuration(proxyBeanMethods = false)
class NodeTreeConfiguration {

    @Bean
    NodeTree nodeTree(Store store, ProtocolProperties protocols, KeyQuota quota, Scans scans, SecureRandom random,
            InstantSource clock,
            @Qualifier("watchExecutor") Executor executor, MeterRegistry meters) {
        return new NodeTree(store, new NamespaceName(protocols.etcd().namespace()), quota, scans, random.nextLong(),
                clock, executor, meters);
    }

    @Bean
    Job nodeExpiryJob(NodeTree tree, ClusterView cluster) {
        return Job.every("etcd-v2-expiry", Duration.ofMillis(200), () -> tree.expire(cluster.state().term()))
                .leaderOnly().whenSkipped(tree::resetExpiry);
    }
}
