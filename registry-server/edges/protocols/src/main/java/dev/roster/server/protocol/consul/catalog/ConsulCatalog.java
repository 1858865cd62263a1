package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.kv.consul.StoredQueries;
import dev.roster.server.kv.consul.UserEvents;
import dev.roster.server.protocol.consul.BlockingReads;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Queries;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.RemoteInstances;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.security.Caller;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Assembles the endpoints for Consul's services. */
public final class ConsulCatalog {
    private final Settings settings;
    private final RegistryIndex index;
    private final Registrar registrar;
    private final OperatorWarnings troubles;

    /**
     * The operator's settings.
     *
     * @param sharedAgent whether clients also reach the services that were registered from other addresses
     * @param deregisterAfter as in {@link CheckReader}
     * @param unverifiedTls whether checks may skip the verification of certificates
     */
    public record Settings(NamespaceName namespace, String datacenter, boolean sharedAgent,
            @Nullable Duration deregisterAfter,
            boolean unverifiedTls) {}

    public ConsulCatalog(Settings settings, RegistryIndex index, ServiceCatalog catalog, MeterRegistry meters) {
        this.settings = settings;
        this.index = index;
        this.registrar = new Registrar(settings.namespace(), index, catalog);
        this.troubles = new OperatorWarnings(meters);
    }

    /** Returns the endpoints of agent, catalog and health. */
    public List<Endpoint> endpoints(Queries queries, InstanceHealth health, Supplier<Instant> restoredAt,
            Function<Caller, ProtocolReads.Recorder> reads) {
        Agents agents = new Agents(settings.sharedAgent(), troubles);
        Lookups lookups = new Lookups(settings.namespace(), index, queries, reads);
        CheckReader checks = new CheckReader(settings.deregisterAfter(), settings.unverifiedTls());
        return Stream.of(new AgentWrites(registrar, health, agents, checks, troubles).endpoints(),
                new HostAgentReports(registrar, health, restoredAt).endpoints(),
                new AgentReads(lookups, agents, settings.datacenter()).endpoints(),
                new CatalogWrites(registrar, settings.datacenter(), troubles).endpoints(),
                new CatalogReads(lookups, settings.datacenter()).endpoints()).flatMap(List::stream).toList();
    }

    EventEndpoints events(UserEvents events, BlockingReads reads) {
        return new EventEndpoints(events, reads, registrar, new Agents(settings.sharedAgent(), troubles));
    }

    PreparedQueries preparedQueries(StoredQueries stored, RemoteInstances remote, RandomGenerator random,
            Function<Caller, ProtocolReads.Recorder> reads) {
        return new PreparedQueries(settings.namespace(), stored,
                new QueryRunner(settings.namespace(), settings.datacenter(), remote), index, troubles, random, reads);
    }

    NodeCheckInstances nodeChecks() {
        return new NodeCheckInstances(registrar, troubles);
    }

    /** Returns the definitions in a folder. */
    public DefinitionFolder definitions(Path folder) {
        return new DefinitionFolder(folder, registrar, new CheckReader(Duration.ZERO, settings.unverifiedTls()),
                troubles);
    }
}
