package dev.roster.server.protocol.consul.keys;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.kv.consul.Entries;
import dev.roster.server.kv.consul.EntrySessions;
import dev.roster.server.kv.consul.EntryTransactions;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.consul.BlockingReads;
import dev.roster.server.protocol.consul.ConsulProperties;
import dev.roster.server.protocol.consul.Router;
import dev.roster.server.protocol.consul.catalog.NodeChecks;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.port.Routes;
import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Consul's endpoints for keys and sessions. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.CONSUL)
class ConsulKeysConfiguration {

    @Bean
    Routes consulKeyRoutes(Router router, Entries entries, BlockingReads reads, EntryTransactions transactions,
            ClusterView cluster) {
        return router.routes(Stream.concat(new KvEndpoints(entries, transactions, reads).all().stream(),
                new TxnEndpoint(transactions, cluster).all().stream()).toList());
    }

    @Bean
    Routes consulSessionRoutes(Router router, EntrySessions sessions, BlockingReads reads, NodeChecks checks,
            ConsulProperties consul) {
        return router
                .routes(new SessionEndpoints(sessions, reads, checks, consul.sessionTimeout()).all());
    }
}
