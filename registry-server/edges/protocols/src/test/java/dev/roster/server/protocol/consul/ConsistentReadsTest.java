package dev.roster.server.protocol.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.protocol.consul.catalog.ConsulCatalog;
import dev.roster.server.protocol.port.Exchanges;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ConsistentReadsTest {

    @Test
    void asksTheLeaderOnlyForCallersWhoMayReadServices() {
        try (LocalStore local = new LocalStore()) {
            Endpoint services = servicesWithoutALeader(local.store);
            Request request = new Request(Exchanges.get("/v1/catalog/services?consistent"), "");

            assertThat(services.work().apply(Callers.of(Role.NONE), request)).isCompleted();
            assertThatThrownBy(services.work().apply(Callers.of(Role.READER), request)::join)
                    .hasRootCauseMessage("linearizableView");
        }
    }

    private static Endpoint servicesWithoutALeader(Store store) {
        Store away = (Store) Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[]{Store.class},
                (_, method, _) -> {
                    throw new IllegalStateException(method.getName());
                });
        Queries queries = new Queries(new ReadFence(away),
                () -> new ClusterState(null, "a", null, 1, 0, List.of(), 1, true), Runnable::run, new Random(0));
        RegistryIndex index = new RegistryIndex(store, NamespaceName.DEFAULT, () -> true, Runnable::run, () -> 0);
        var settings = new ConsulCatalog.Settings(NamespaceName.DEFAULT, "dc1", false, Duration.ZERO, false);
        return new ConsulCatalog(settings, index, null, new SimpleMeterRegistry())
                .endpoints(queries, null, null,
                        caller -> new ProtocolReads(InstantSource.fixed(Instant.EPOCH)).by("consul", caller))
                .stream()
                .filter(endpoint -> endpoint.path().equals("/v1/catalog/services")).findFirst().orElseThrow();
    }
}
