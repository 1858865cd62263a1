package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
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
    Ticker nodeExpiryTicker(NodeTree tree, ClusterView cluster) {
        return new Ticker("node-expiry", () -> {
            ClusterState state = cluster.state();
            tree.expire(state.isLedByMember(), state.term());
        }, Duration.ofMillis(200));
    }
}
