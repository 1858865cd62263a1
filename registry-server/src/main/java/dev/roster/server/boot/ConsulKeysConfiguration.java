package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.consul.Entries;
import dev.roster.server.kv.consul.EntryEdits;
import dev.roster.server.kv.consul.EntrySessions;
import dev.roster.server.kv.consul.EntryTransactions;
import dev.roster.server.kv.consul.SessionReaper;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.consul.Queries;
import dev.roster.server.protocol.consul.Router;
import dev.roster.server.protocol.consul.catalog.NodeChecks;
import dev.roster.server.protocol.consul.keys.BlockingReads;
import dev.roster.server.protocol.consul.keys.KvEndpoints;
import dev.roster.server.protocol.consul.keys.SessionEndpoints;
import dev.roster.server.protocol.consul.keys.TxnEndpoint;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Consul's keys and sessions. They are there also where the protocol is off: that member may lead, and then ends sessions. */
@Configuration(proxyBeanMethods = false)
class ConsulKeysConfiguration {

    private final NamespaceName namespace;

    ConsulKeysConfiguration(ProtocolProperties protocols) {
        this.namespace = new NamespaceName(protocols.consul().namespace());
    }

    @Bean
    Entries entries(Store store, Scans scans) {
        return new Entries(store, namespace, scans);
    }

    @Bean
    EntryEdits entryEdits(Store store, KeyQuota quota) {
        return new EntryEdits(store, namespace, quota);
    }

    @Bean
    EntrySessions entrySessions(Store store, KeyQuota quota, KeyLeases leases, Scans scans, SecureRandom random) {
        return new EntrySessions(store, namespace, quota, leases, scans, random::nextLong);
    }

    /** A member without the protocol knows no checks, and ends no session because of them. */
    @Bean
    Job consulSessionJob(Store store, EntrySessions sessions, Optional<NodeChecks> checks,
            MeterRegistry meters) {
        SessionReaper reaper = new SessionReaper(store, sessions,
                (node, check) -> checks.isEmpty() || checks.get().isHealthy(node, check), Thread::startVirtualThread,
                meters);
        return Job.every("consul-sessions", Duration.ofMillis(200), reaper::reap).leaderOnly()
                .whenSkipped(reaper::reset);
    }

    @Bean
    Job tombstoneJob(Entries entries) {
        return Job.every("consul-tombstones", Duration.ofSeconds(5), entries::mergeTombstones).leaderOnly();
    }

    @Bean
    @ConditionalOnProtocol(Protocol.CONSUL)
    BlockingReads consulBlockingReads(Queries queries, @Qualifier("watchExecutor") Executor executor) {
        return new BlockingReads(queries, executor);
    }

    @Bean
    @ConditionalOnProtocol(Protocol.CONSUL)
    Routes consulKeyRoutes(Router router, Entries entries, BlockingReads reads, Store store, KeyQuota quota,
            Scans scans, ClusterView cluster) {
        EntryTransactions transactions = new EntryTransactions(store, namespace, quota, scans);
        return router.routes(Stream.concat(new KvEndpoints(entries, transactions, reads).all().stream(),
                new TxnEndpoint(transactions, cluster).all().stream()).toList());
    }

    @Bean
    @ConditionalOnProtocol(Protocol.CONSUL)
    Routes consulSessionRoutes(Router router, EntrySessions sessions, BlockingReads reads, NodeChecks checks,
            ProtocolProperties protocols) {
        return router
                .routes(new SessionEndpoints(sessions, reads, checks, protocols.consul().sessionTimeout()).all());
    }
}
