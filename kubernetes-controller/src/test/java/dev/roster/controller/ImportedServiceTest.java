package dev.roster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceInstances;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ImportedServiceTest {
    private static final Ownership OWNERSHIP = new Ownership("east");
    private static final Service SERVICE = new ServiceBuilder().withMetadata(OWNERSHIP.mark("shop", "db", "db"))
            .build();

    private final Map<String, String> dns = new HashMap<>();

    @Test
    void aNameKeepsItsAddressWhileDnsFails() {
        dns.put("db.test", "192.0.2.1");
        List<EndpointSlice> before = imported(instance("db.test", 1)).slices(SERVICE, List.of());
        assertThat(addresses(before)).containsExactly("192.0.2.1");

        dns.clear();
        ImportedService imported = imported(instance("db.test", 1));
        assertThat(imported.slices(SERVICE, before)).isEqualTo(before);
        assertThat(imported.problems()).singleElement().asString().contains("cannot resolve db.test");
    }

    @Test
    void theServiceKeepsItsPortWhenInstancesMove() {
        List<ServicePort> ports = imported(instance("192.0.2.1", 1)).ports(List.of());
        ImportedService moved = imported(instance("192.0.2.1", 2), instance("192.0.2.1", 3));

        assertThat(moved.ports(ports)).extracting(ServicePort::getPort).containsExactly(1);
        assertThat(moved.slices(SERVICE, List.of())).extracting(slice -> slice.getPorts().getFirst().getPort())
                .containsExactly(2, 3);
    }

    @Test
    void theLargestServiceFitsTheLimitOfASlice() {
        List<EndpointSlice> slices = imported(IntStream.range(0, 10_000).mapToObj(n -> instance("2001:db8::1:" + n, 1))
                .toArray(Instance[]::new)).slices(SERVICE, List.of());

        assertThat(addresses(slices)).hasSize(10_000).contains("2001:db8::1:0");
        assertThat(slices).allMatch(slice -> slice.getEndpoints().size() <= 1000);
    }

    private ImportedService imported(Instance... instances) {
        return new ImportedService(new ServiceInstances("default", "db", 1, List.of(instances)), OWNERSHIP,
                host -> new InetAddress[]{InetAddress
                        .ofLiteral(Optional.ofNullable(dns.get(host)).orElseThrow(UnknownHostException::new))});
    }

    static Instance instance(String host, int port) {
        return new Instance("default", "db", host + ":" + port, host, port, false, Duration.ofSeconds(30), null,
                Map.of(), Instant.EPOCH, 1);
    }

    private static List<String> addresses(List<EndpointSlice> slices) {
        return slices.stream().flatMap(slice -> slice.getEndpoints().stream()).map(one -> one.getAddresses().getFirst())
                .toList();
    }
}
