package dev.roster.server.protocol.eureka;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistryIndexes;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Eureka's REST API. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.EUREKA)
class EurekaConfiguration {

    private static final int IDLE_SECONDS = 60;

    @Bean
    Routes eurekaRoutes(CallPipelines gates, ServiceCatalog catalog, RegistryIndexes indexes, ClusterView cluster,
            InstantSource clock,
            MeterRegistry meters) {
        CallPipeline gate = gates.of(Protocol.EUREKA);
        Eureka eureka = new Eureka(gate, catalog, indexes.of(gate.namespace()), cluster,
                new Eureka.Lanes(lane("eureka-full-fetches"), lane("eureka-reads")), clock, meters);
        return new Routes(Protocol.EUREKA, List.of(), Map.of("/eureka", eureka));
    }

    /** Its thread ends when idle, so it needs no shutdown. {@link ResponseCache} bounds its queue. */
    private static Executor lane(String name) {
        return new ThreadPoolExecutor(0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name(name).factory());
    }
}
