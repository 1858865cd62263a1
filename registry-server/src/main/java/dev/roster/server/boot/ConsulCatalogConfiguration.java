package dev.roster.server.boot;

import dev.roster.server.backup.RestoreSeed;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.consul.Queries;
import dev.roster.server.protocol.consul.Router;
import dev.roster.server.protocol.consul.catalog.ClusterReads;
import dev.roster.server.protocol.consul.catalog.ConsulCatalog;
import dev.roster.server.protocol.consul.catalog.DefinitionFolder;
import dev.roster.server.protocol.consul.catalog.NodeChecks;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistryIndexes;
import dev.roster.server.settings.ConsulProperties;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.settings.StartRefusedException;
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
            ProtocolProperties protocols, RosterProperties properties, MeterRegistry meters) {
        ConsulProperties consul = protocols.consul();
        var settings = new ConsulCatalog.Settings(router.namespace(), consul.datacenter(), consul.sharedAgent(),
                consul.deregisterCriticalAfter(), properties.check().allowUnverifiedTls());
        return new ConsulCatalog(settings, indexes.of(router.namespace()), catalog, meters);
    }

    @Bean
    Routes consulCatalogRoutes(Router router, ConsulCatalog catalog, Queries queries, InstanceHealth health) {
        return router.routes(catalog.endpoints(queries, health));
    }

    @Bean
    Routes consulClusterRoutes(Router router, ClusterView cluster) {
        return router.routes(new ClusterReads(cluster, router.datacenter()).endpoints());
    }

    @Bean
    NodeChecks consulNodeChecks(Router router, RegistryIndexes indexes) {
        return new NodeChecks(indexes.of(router.namespace()));
    }

    /** Only the leader applies its folder, so members whose files differ for a while do not undo each other's work. */
    @Bean
    @Nullable
    Job consulDefinitionJob(ConsulCatalog catalog, ProtocolProperties protocols, ClusterView cluster,
            RestoreSeed seed) {
        Path path = protocols.consul().definitions();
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
