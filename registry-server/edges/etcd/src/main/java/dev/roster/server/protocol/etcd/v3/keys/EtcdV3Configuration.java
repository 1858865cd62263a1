package dev.roster.server.protocol.etcd.v3.keys;

import dev.roster.server.admission.CatchUp;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.kv.KeyElections;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyWatches;
import dev.roster.server.kv.Keys;
import dev.roster.server.kv.Tree;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.etcd.v3.EtcdService;
import dev.roster.server.protocol.etcd.v3.EtcdV3;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.protocol.etcd.v3.ResponseMemory;
import dev.roster.server.protocol.etcd.v3.Statuses;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.plugin.SharedSettings;
import dev.roster.server.protocol.port.Routes;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The key services of etcd's v3 API, and the routes to every {@link EtcdService}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.ETCD)
class EtcdV3Configuration {
    private final CallPipeline gate;
    private final Tree tree;

    EtcdV3Configuration(CallPipelines gates) {
        this.gate = gates.of(Protocol.ETCD);
        this.tree = Tree.keys(gate.namespace());
    }

    @Bean
    Headers etcdHeaders(ClusterView cluster, Keys keys) {
        return new Headers(cluster, () -> keys.revision().value(), System::nanoTime);
    }

    @Bean
    EtcdService etcdKvService(Keys keys, KeyLeases leases, Headers headers) {
        return new KvService(keys, leases, tree, headers);
    }

    @Bean
    EtcdService etcdWatchService(KeyWatches watches, Headers headers) {
        return new WatchService(watches, tree, headers, new Statuses(gate));
    }

    @Bean
    EtcdService etcdLeaseService(KeyLeases leases, Headers headers) {
        return new LeaseService(leases, tree, headers);
    }

    @Bean
    EtcdService etcdConcurrencyService(KeyElections elections, Keys keys, Headers headers) {
        return new ConcurrencyService(elections, keys, tree, headers);
    }

    @Bean
    Routes etcdV3Routes(Headers headers, List<EtcdService> services, SharedSettings shared, MeterRegistry meters,
            CatchUp catchUp) {
        return EtcdV3.routes(gate, headers, services, new ResponseMemory(shared.memoryBytes(), meters), catchUp);
    }
}
