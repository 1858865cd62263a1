package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.backup.RestoreSeed;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.consul.ConsulProperties;
import dev.roster.server.protocol.consul.Queries;
import dev.roster.server.protocol.consul.Router;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.plugin.SharedSettings;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistryIndexes;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Services and members for Consul's clients. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.CONSUL)
class ConsulCatalogConfiguration {

    @Bean
    ConsulCatalog consulCatalog(Router router, RegistryIndexes indexes, ServiceCatalog catalog,
            ConsulProperties consul, SharedSettings shared, MeterRegistry meters) {
        var settings = new ConsulCatalog.Settings(router.namespace(), consul.datacenter(), consul.sharedAgent(),
                consul.deregisterCriticalAfter(), shared.allowUnverifiedTls());
        return new ConsulCatalog(settings, indexes.of(router.namespace()), catalog, meters);
    }

    @Bean
    Routes consulCatalogRoutes(Router router, ConsulCatalog catalog, Queries queries, InstanceHealth health,
            CallPipelines gates) {
        return router.routes(catalog.endpoints(queries, health, gates.of(Protocol.CONSUL)::reads));
    }

    @Bean
    Routes consulClusterRoutes(Router router, ClusterView cluster) {
        return router.routes(new ClusterReads(cluster, router.datacenter()).endpoints());
    }

    @Bean
    NodeChecks consulNodeChecks(Router router, RegistryIndexes indexes) {
        return new NodeChecks(indexes.of(router.namespace()));
    }

    /** Only the leader applies its folder, so members with different files do not undo each other's work. */
    @Bean
    @Nullable
    Job consulDefinitionJob(ConsulCatalog catalog, ConsulProperties consul, ClusterView cluster,
            RestoreSeed seed) {
        Path path = consul.definitions();
        if (path == null) {
            return null;
        }
        DefinitionFolder folder = catalog.definitions(path);
        try {
            folder.verify();
        } catch (IOException e) {
            throw new StartRefusedException("Consul's service definitions cannot be read: " + e.getMessage(),
                    "Correct that, or change roster.protocol.consul.definitions.");
        }
        return Job.every("consul-definitions", Duration.ofSeconds(5), folder::apply).leaderOnly()
                .onlyIf(() -> cluster.state().isReady() && seed.isSettled());
    }
}
