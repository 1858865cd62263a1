package dev.roster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.InstanceStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportedEndpointTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private final List<String> problems = new ArrayList<>();
    private final List<ExportedEndpoint> endpoints = ExportedEndpoint.of("east", YAML.unmarshal("""
            metadata: {namespace: shop, name: web, labels: {app.kubernetes.io/version: "2.0"}}
            spec:
              selector: {app: web}
              ipFamilies: [IPv6, IPv4]
              ports: [{name: quic, port: 443, protocol: UDP}, {name: https, port: 443}]
            """, Service.class), List.of(slice("IPv4", "192.0.2.1"), slice("IPv6", "2001:db8::1")), problems::add);

    @Test
    void aDualStackPodIsOneInstanceAtItsFirstTcpPort() {
        assertThat(endpoints).extracting(ExportedEndpoint::id).containsExactly("east:2001:db8::1:8443");
        assertThat(endpoints.getFirst().change(null, "").orElseThrow().secure()).isTrue();
    }

    @Test
    void publishingNotReadyAddressesDoesNotMakeAPodHealthy() {
        assertThat(endpoints.getFirst().change(null, "").orElseThrow().status()).isEqualTo(InstanceStatus.STARTING);
    }

    @Test
    void recognizesItsOwnRegistrationByAddressOrPodName() {
        ExportedEndpoint endpoint = endpoints.getFirst();
        assertThat(List.of("2001:db8:0:0:0:0:0:1", "2001:db8::2", "web-1", "web-1.web.shop.svc", "web-10"))
                .filteredOn(host -> endpoint.isSameProcess(ImportedServiceTest.instance(host, 8443)))
                .containsExactly("2001:db8:0:0:0:0:0:1", "web-1", "web-1.web.shop.svc");
        assertThat(endpoint.isSameProcess(ImportedServiceTest.instance("web-1", 1))).isFalse();
    }

    @Test
    void aPodHasItsOwnVersionOrNone() {
        InstanceRegistration labelled = endpoints.getFirst().change(null, "1.0").orElseThrow();
        assertThat(labelled.version()).isEqualTo("1.0");
        assertThat(labelled.metadata()).containsEntry(ExportedEndpoint.VERSION, "1.0");

        InstanceRegistration unlabelled = endpoints.getFirst().change(null, "").orElseThrow();
        assertThat(unlabelled.version()).isNull();
        assertThat(unlabelled.metadata()).doesNotContainKey(ExportedEndpoint.VERSION);
    }

    @Test
    void anEndpointThatIsNoPodHasTheVersionOfItsService() {
        assertThat(export("{ports: [{port: 80}]}", "{port: 80}").getFirst().change(null, null).orElseThrow().version())
                .isEqualTo("2.0");
    }

    @ParameterizedTest
    @CsvSource({"https-web, null, true", "web, HTTPS, true", "web, kubernetes.io/wss, true", "http-web, null, false",
            "httpserver, null, false"})
    void aPortIsSecureByItsNameOrProtocol(String name, String protocol, boolean secure) {
        String port = "{name: %s, port: 1, appProtocol: %s}".formatted(name, protocol);
        assertThat(export("{ports: [" + port + "]}", port).getFirst().change(null, null).orElseThrow().secure())
                .isEqualTo(secure);
    }

    @Test
    void reportsWhyAServiceExportsNothing() {
        assertThat(problems).isEmpty();
        assertThat(export("{type: ExternalName, externalName: db.test}", "")).isEmpty();
        assertThat(export("{ports: [{name: a, port: 1, targetPort: htpp}, {name: b, port: 2}]}", "{name: b, port: 2}"))
                .isEmpty();
        assertThat(problems).satisfiesExactly(text -> assertThat(text).contains("shop/db", "ExternalName", "db.test"),
                text -> assertThat(text).contains("shop/db", "'a'", "targetPort"));
    }

    private List<ExportedEndpoint> export(String spec, String slicePort) {
        return ExportedEndpoint.of("east", YAML.unmarshal("""
                metadata: {namespace: shop, name: db, labels: {app.kubernetes.io/version: "2.0"}}
                spec: %s
                """.formatted(spec), Service.class), List.of(YAML.unmarshal("""
                metadata: {name: db}
                ports: [%s]
                endpoints: [{addresses: [192.0.2.1]}]
                """.formatted(slicePort), EndpointSlice.class)), problems::add);
    }

    private static EndpointSlice slice(String type, String address) {
        return YAML.unmarshal("""
                metadata: {name: web}
                addressType: %s
                ports: [{name: https, port: 8443}]
                endpoints: [{addresses: ["%s"], targetRef: {kind: Pod, name: web-1}, conditions: {ready: true, serving: false}}]
                """.formatted(type, address), EndpointSlice.class);
    }
}
