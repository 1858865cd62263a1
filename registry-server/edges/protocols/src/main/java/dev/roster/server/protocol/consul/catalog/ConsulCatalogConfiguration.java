package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.admission.CatchUp;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.backup.Restoration;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.job.Job;
import dev.roster.server.kv.consul.StoredQueries;
import dev.roster.server.kv.consul.UserEvents;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.consul.BlockingReads;
import dev.roster.server.protocol.consul.ConsulProperties;
import dev.roster.server.protocol.consul.Queries;
import dev.roster.server.protocol.consul.Router;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.plugin.SharedSettings;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.RemoteInstances;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistryIndexes;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Random;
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
            CallPipelines gates, Restoration restoration) {
        return router
                .routes(catalog.endpoints(queries, health, restoration::restoredAt, gates.of(Protocol.CONSUL)::reads));
    }

    @Bean
    Routes consulEventRoutes(Router router, ConsulCatalog catalog, UserEvents events, BlockingReads reads) {
        return router.routes(catalog.events(events, reads).endpoints());
    }

    @Bean
    PreparedQueries consulPreparedQueries(ConsulCatalog catalog, StoredQueries stored, RemoteInstances remote,
            SecureRandom random, CallPipelines gates) {
        return catalog.preparedQueries(stored, remote, new Random(random.nextLong()), gates.of(Protocol.CONSUL)::reads);
    }

    @Bean
    Routes consulQueryRoutes(Router router, PreparedQueries prepared, Queries queries, BlockingReads reads) {
        return router.routes(prepared.endpoints(queries, reads));
    }

    @Bean
    Job consulNodeCheckJob(ConsulCatalog catalog, ClusterView cluster, CatchUp catchUp) {
        return Job.every("consul-node-checks", Duration.ofMillis(500), catalog.nodeChecks()::copyResults).leaderOnly()
                .onlyIf(() -> cluster.state().isReady() && catchUp.isReached());
    }

    @Bean
    Routes consulClusterRoutes(Router router, ClusterView cluster, Ports ports, SharedSettings shared) {
        return router
                .routes(new ClusterReads(cluster, router.datacenter(), ports, shared.securityEnabled()).endpoints());
    }

    @Bean
    NodeChecks consulNodeChecks(Router router, RegistryIndexes indexes) {
        return new NodeChecks(indexes.of(router.namespace()));
    }

    /** Only the leader applies its folder, so members with different files do not undo each other's work. */
    @Bean
    @Nullable
    Job consulDefinitionJob(ConsulCatalog catalog, ConsulProperties consul, ClusterView cluster,
            CatchUp catchUp) {
        Path path = consul.definitions();
        if (path == null) {
            return null;
        }
        DefinitionFolder folder = catalog.definitions(path);
        if (!Files.isDirectory(path)) {
            throw new StartRefusedException("Consul's service definitions cannot be read: " + path + " is not a folder",
                    "Correct that, or change roster.protocol.consul.definitions.");
        }
        return Job.every("consul-definitions", Duration.ofSeconds(5), folder::apply).leaderOnly()
                .onlyIf(() -> cluster.state().isReady() && catchUp.isReached());
    }
}
