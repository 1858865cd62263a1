package dev.roster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.registry.InstanceStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExportedEndpointTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private final List<ExportedEndpoint> endpoints = ExportedEndpoint.of("east", YAML.unmarshal("""
            metadata: {namespace: shop, name: web}
            spec:
              selector: {app: web}
              ipFamilies: [IPv6, IPv4]
              ports: [{name: quic, port: 443, protocol: UDP}, {name: https, port: 443}]
            """, Service.class), List.of(slice("IPv4", "192.0.2.1"), slice("IPv6", "2001:db8::1")));

    @Test
    void aDualStackPodIsOneInstanceAtItsFirstTcpPort() {
        assertThat(endpoints).extracting(ExportedEndpoint::id).containsExactly("east:2001:db8::1:8443");
        assertThat(endpoints.getFirst().change(null).orElseThrow().secure()).isTrue();
    }

    @Test
    void publishingNotReadyAddressesDoesNotMakeAPodHealthy() {
        assertThat(endpoints.getFirst().change(null).orElseThrow().status()).isEqualTo(InstanceStatus.STARTING);
    }

    @Test
    void recognizesItsOwnRegistrationByAddressOrPodName() {
        ExportedEndpoint endpoint = endpoints.getFirst();
        assertThat(List.of("2001:db8:0:0:0:0:0:1", "2001:db8::2", "web-1", "web-1.web.shop.svc", "web-10"))
                .filteredOn(host -> endpoint.isSameProcess(ImportedServiceTest.instance(host, 8443)))
                .containsExactly("2001:db8:0:0:0:0:0:1", "web-1", "web-1.web.shop.svc");
        assertThat(endpoint.isSameProcess(ImportedServiceTest.instance("web-1", 1))).isFalse();
    }

    private static EndpointSlice slice(String type, String address) {
        return YAML.unmarshal("""
                metadata: {name: web}
                addressType: %s
                ports: [{name: https, port: 8443}]
                endpoints: [{addresses: ["%s"], targetRef: {name: web-1}, conditions: {ready: true, serving: false}}]
                """.formatted(type, address), EndpointSlice.class);
    }
}
