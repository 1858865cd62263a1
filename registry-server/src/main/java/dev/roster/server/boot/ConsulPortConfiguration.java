package dev.roster.server.boot;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Queries;
import dev.roster.server.protocol.consul.Router;
import dev.roster.server.settings.ProtocolProperties;
import java.security.SecureRandom;
import java.util.Random;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What all endpoints of Consul's API share. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.CONSUL)
class ConsulPortConfiguration {

    @Bean
    Router consulRouter(CallPipelines gates, ProtocolProperties protocols) {
        return new Router(gates.of(Protocol.CONSUL), protocols.consul().datacenter());
    }

    @Bean
    Queries consulQueries(ReadFence fence, ClusterView cluster, SecureRandom random) {
        return new Queries(fence, cluster, Thread::startVirtualThread, new Random(random.nextLong()));
    }

    @Bean
    ConsulError.Problems consulProblems() {
        return new ConsulError.Problems();
    }
}
