package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.curator.DiscoveryMirror;
import dev.roster.server.curator.DiscoveryRoots;
import dev.roster.server.job.Job;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.consul.Entries;
import dev.roster.server.kv.consul.EntryEdits;
import dev.roster.server.kv.consul.EntrySessions;
import dev.roster.server.kv.consul.SessionReaper;
import dev.roster.server.kv.etcd2.NodeTree;
import dev.roster.server.kv.znodes.Znodes;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.consul.catalog.NodeChecks;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.zookeeper.ZooKeeperProperties;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The stored state of Consul, ZooKeeper and etcd v2, and the jobs that expire and mirror it. Where a protocol
 * is off, its jobs run only if the store has its data: other members may serve it, or it may have been on earlier.
 */
@Configuration(proxyBeanMethods = false)
class ForeignStateConfiguration {
    /** ZooKeeper's watches may take an eighth of the heap. */
    private static final int WATCHES_PART = 8;

    private final NamespaceName consulNamespace;
    private final ZooKeeperProperties zookeeper;
    private final BooleanSupplier consulInUse;
    private final BooleanSupplier zookeeperInUse;
    private final BooleanSupplier etcdInUse;

    ForeignStateConfiguration(ProtocolProperties protocols, Store store) {
        this.consulNamespace = new NamespaceName(protocols.consul().namespace());
        this.zookeeper = protocols.zookeeper();
        Set<Protocol> enabled = protocols.protocols().keySet();
        this.consulInUse = inUse(enabled.contains(Protocol.CONSUL), store, consulNamespace, Tree.Kind.CONSUL);
        this.zookeeperInUse = inUse(enabled.contains(Protocol.ZOOKEEPER), store,
                new NamespaceName(zookeeper.namespace()), Tree.Kind.ZOOKEEPER);
        // Most clients of the etcd port never use v2.
        this.etcdInUse = inUse(false, store, new NamespaceName(protocols.etcd().namespace()),
                Tree.Kind.ETCD_V2);
    }

    private static BooleanSupplier inUse(boolean enabled, Store store, NamespaceName namespace, Tree.Kind kind) {
        Tree tree = Tree.of(namespace, kind);
        return () -> enabled || tree.hasOwnKeys(store.view());
    }

    @Bean
    Entries entries(Store store, Scans scans) {
        return new Entries(store, consulNamespace, scans);
    }

    @Bean
    EntryEdits entryEdits(Store store, KeyQuota quota) {
        return new EntryEdits(store, consulNamespace, quota);
    }

    @Bean
    EntrySessions entrySessions(Store store, KeyQuota quota, KeyLeases leases, Scans scans, SecureRandom random) {
        return new EntrySessions(store, consulNamespace, quota, leases, scans, random::nextLong);
    }

    /** A member without the protocol knows no checks, so it ends no session because of them. */
    @Bean
    Job consulSessionJob(Store store, EntrySessions sessions, Optional<NodeChecks> checks,
            MeterRegistry meters) {
        SessionReaper reaper = new SessionReaper(store, sessions,
                (node, check) -> checks.isEmpty() || checks.get().isHealthy(node, check), Thread::startVirtualThread,
                meters);
        return Job.every("consul-sessions", Duration.ofMillis(200), reaper::reap).leaderOnly().onlyIf(consulInUse)
                .whenSkipped(reaper::reset);
    }

    @Bean
    Job tombstoneJob(Entries entries) {
        return Job.every("consul-tombstones", Duration.ofSeconds(5), entries::mergeTombstones).leaderOnly()
                .onlyIf(consulInUse);
    }

    @Bean
    Znodes znodes(Store store, KeyQuota quota, KeyLeases leases, Scans scans, SecureRandom random, InstantSource clock,
            @Qualifier("watchExecutor") Executor executor, MeterRegistry meters, Optional<Znodes.Vouching> vouching) {
        return new Znodes(new NamespaceName(zookeeper.namespace()),
                new Znodes.Parts(store, quota, leases, scans, random::nextLong, clock, executor, meters),
                vouching.orElse((_, _) -> false), Runtime.getRuntime().maxMemory() / WATCHES_PART);
    }

    @Bean
    @ConditionalOnProtocol(Protocol.ZOOKEEPER)
    Job znodeWatchJob(Znodes znodes) {
        return Job.every("znode-watches", Duration.ofMillis(200), znodes::advance);
    }

    @Bean
    Job ephemeralZnodeJob(Znodes znodes) {
        return Job.every("ephemeral-znodes", Duration.ofMillis(200), znodes.reaper()::reapEphemerals).leaderOnly()
                .onlyIf(zookeeperInUse)
                .whenSkipped(znodes.reaper()::reset);
    }

    @Bean
    Job idleZnodeJob(Znodes znodes) {
        return Job.every("idle-znodes", zookeeper.containerCheckInterval(), znodes.reaper()::reapIdle).leaderOnly()
                .onlyIf(zookeeperInUse);
    }

    @Bean
    DiscoveryRoots discoveryRoots() {
        return new DiscoveryRoots(new NamespaceName(zookeeper.namespace()), zookeeper.discoveryRoots(),
                zookeeper.dubboRoots());
    }

    @Bean
    Job discoveryMirrorJob(Store store, Znodes znodes, DiscoveryRoots roots, ServiceCatalog catalog,
            @Qualifier("watchExecutor") Executor executor, MeterRegistry meters) {
        DiscoveryMirror mirror = new DiscoveryMirror(store, znodes, roots, catalog, executor, meters);
        return Job.every("discovery-mirror", Duration.ofMillis(200), mirror::reconcile).leaderOnly()
                .onlyIf(zookeeperInUse)
                .whenSkipped(mirror::reset);
    }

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
                .leaderOnly().onlyIf(etcdInUse).whenSkipped(tree::resetExpiry);
    }
}
