package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.settings.HttpProperties;
import dev.roster.server.settings.DeploymentProperties;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How clients reach the members: services, Ingress and Gateway API routes. */
@ResourceLock(KubernetesApi.RESOURCE)
class ExposureTest {

    private static final String NGINX = "nginx.ingress.kubernetes.io/";

    @AutoClose
    private final KubernetesApi kubernetes = new KubernetesApi();

    @Test
    void byDefaultThereIsNoAffinityAndNoProxyIsTrusted() {
        var chart = Chart.render();

        assertThat(chart.only("Service", "demo-roster").text("spec.sessionAffinity")).isEqualTo("None");
        assertThat(chart.only("Service", "demo-roster").text("spec.ports.0.appProtocol")).isEqualTo("http");
        assertThat(chart.environment().keySet()).noneMatch(name -> name.startsWith("ROSTER_HTTP"));
    }

    @Test
    void reusedValuesKeepAffinityAndPorts() {
        var service = Chart.render("{service: {sessionAffinity: null, protocolPorts: null}, protocols: {etcd: 2379}}")
                .only("Service", "demo-roster");

        assertThat(service.text("spec.sessionAffinity")).isEqualTo("ClientIP");
        assertThat(portsOf(service)).containsExactly("http", "etcd");
    }

    @Test
    void theProtocolsMoveToAServiceOfTheirOwn() {
        var chart = ValueSet.LOAD_BALANCERS.render();
        var clients = chart.only("Service", "demo-roster");
        var protocols = chart.only("Service", "demo-roster-protocols");

        assertThat(portsOf(clients)).containsExactly("http");
        assertThat(clients.text("spec.externalTrafficPolicy")).isEqualTo("Local");
        assertThat(portsOf(protocols)).containsExactly("dns", "etcd", "dns-udp");
        assertThat(protocols.texts("spec.loadBalancerSourceRanges")).containsExactly("10.0.0.0/8");
        assertThat(protocols.map("spec.selector")).isEqualTo(clients.map("spec.selector"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            service: {type: LoadBalancer}                                                   | service.type
            service: {type: NodePort}                                                       | service.type
            protocols: {etcd: 2379}, protocolService: {enabled: true, type: NodePort}       | protocolService.type
            ingress: {enabled: true, hosts: [{host: a.test}]}                               | a.test
            ingress: {enabled: true, hosts: [{host: a.test}]}, service: {tlsSecret: web}    | a.test
            ingress: {enabled: true, hosts: [{host: a.test}, {host: b.test}], tls: [{hosts: [a.test]}]} | b.test
            ingress: {enabled: true, hosts: [{host: a.b.test}], tls: [{hosts: ['*.test']}]} | a.b.test
            httpRoute: {enabled: true, parentRefs: [{name: public}]}                        | public
            httpRoute: {enabled: true, parentRefs: [{name: a, port: 443}, {name: b, sectionName: http}]} | Gateway b
            """)
    void plainHttpLeavesTheClusterOnlyIfAValueAllowsIt(String values, String named) {
        String all = "trustedProxies: [10.1.0.0/24], " + values;

        assertThatThrownBy(() -> Chart.render("{" + all + "}")).hasMessageContainingAll(named, "allowPlainHttp");
        assertThat(Chart.render("{allowPlainHttp: true, " + all + "}").matching("Service")).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"service: {type: LoadBalancer, tlsSecret: web}",
            "service: {type: NodePort}, certManager: {clients: true}",
            "protocols: {dns: 8600}, protocolService: {enabled: true, type: LoadBalancer}",
            "ingress: {enabled: true, hosts: [{host: a.example.test}], tls: [{hosts: ['*.example.test']}]}",
            "ingress: {enabled: true, hosts: [{host: a.test}], tls: [{secretName: any}]}",
            "httpRoute: {enabled: true, parentRefs: [{name: a, port: 443}, {name: b, sectionName: roster-https}]}"})
    void exposesTlsAndDnsWithoutThatValue(String values) {
        assertThat(Chart.render("{trustedProxies: [10.1.0.0/24], " + values + "}").matching("Service")).isNotEmpty();
    }

    @Test
    void theIngressPassesStreamsAndLargeBodies() {
        var chart = ValueSet.INGRESS.render();
        var ingress = chart.only("Ingress", "demo-roster");

        assertThat(new HashMap<Object, Object>(ingress.map("metadata.annotations"))).containsAllEntriesOf(Map.of(
                NGINX + "proxy-buffering", "off", NGINX + "proxy-request-buffering", "off", NGINX + "proxy-body-size",
                "0",
                NGINX + "backend-protocol", "HTTPS", NGINX + "proxy-read-timeout", "600"));
        assertThat(ingress.text("spec.ingressClassName")).isEqualTo("nginx");
        assertThat(ingress.text("spec.tls.0.secretName")).isEqualTo("public");
        assertThat(ingress.items("spec.rules"))
                .extracting(rule -> rule.text("host") + rule.text("http.paths.0.path") + " "
                        + rule.text("http.paths.0.backend.service"))
                .containsExactly(
                        "roster.example.org/ {name=demo-roster, port={name=http}}",
                        "api.example.org/api {name=demo-roster, port={name=http}}");
        assertThat(chart.only("Service", "demo-roster-headless").items("spec.ports"))
                .extracting(port -> port.text("appProtocol")).containsExactly("https", "tcp");
        assertThat(chart.only("Service", "demo-roster").text("spec.ports.0.appProtocol")).isEqualTo("https");
        assertThat(chart.bind("roster.http", HttpProperties.class).proxyRanges()).hasSize(1);
    }

    @Test
    void theRouteHasNoTimeoutAndVerifiesTheServer() {
        var chart = ValueSet.GATEWAY.render();
        var rules = chart.only("HTTPRoute", "demo-roster").items("spec.rules");
        var policy = chart.only("BackendTLSPolicy", "demo-roster");

        assertThat(rules).extracting(rule -> rule.text("timeouts.request") + " " + rule.text("backendRefs"))
                .containsExactly("0s [{group=, kind=Service, name=demo-roster, port=443, weight=1}]",
                        "5m [{group=, kind=Service, name=demo-roster, port=443, weight=1}]");
        assertThat(policy.text("spec.validation.caCertificateRefs.0.name")).isEqualTo("roster-ca");
        assertThat(chart.only("Certificate", "demo-roster-clients").texts("spec.dnsNames"))
                .contains(policy.text("spec.validation.hostname"));
        assertThat(chart.bind("roster.http", HttpProperties.class).trustedProxies()).containsExactly("10.1.0.0/24",
                "fd00::/8");
    }

    @Test
    void theRouteSpellsOutDefaultsAndMayOmitTimeouts() {
        var route = Chart.render("""
                trustedProxies: [10.1.0.0/24]
                allowPlainHttp: true
                httpRoute:
                  enabled: true
                  requestTimeout: ""
                  parentRefs: [{name: public}, {name: mesh, group: "", kind: Service}]
                  rules:
                    - matches: [{headers: [{name: a, value: b}]}, {path: {value: /api}, queryParams: [{name: a, value: b}]}]
                      backendRefs: [{name: old, port: 80, weight: 0}]
                      filters: [{type: RequestMirror, requestMirror: {backendRef: {name: new, port: 80}, fraction: {numerator: 1}}}]
                    - filters: [{type: RequestRedirect, requestRedirect: {scheme: https}}]""")
                .only("HTTPRoute", "demo-roster");

        assertThat(route.map("spec")).isEqualTo(Chart.parse("""
                parentRefs: [{name: public, group: gateway.networking.k8s.io, kind: Gateway}, {name: mesh, group: "", kind: Service}]
                rules:
                  - matches:
                      - {path: {type: PathPrefix, value: /}, headers: [{name: a, value: b, type: Exact}]}
                      - {path: {type: PathPrefix, value: /api}, queryParams: [{name: a, value: b, type: Exact}]}
                    backendRefs: [{group: "", kind: Service, name: old, port: 80, weight: 0}]
                    filters:
                      - type: RequestMirror
                        requestMirror:
                          backendRef: {group: "", kind: Service, name: new, port: 80}
                          fraction: {numerator: 1, denominator: 100}
                  - matches: [{path: {type: PathPrefix, value: /}}]
                    filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: 302}}]""")
                .getFirst().content());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            logFormat: text                                     |           |
            service: {tlsSecret: web}                           | reencrypt |
            certManager: {clients: true, issuerRef: {name: ca}} | reencrypt |
            certManager: {clients: true}                        | reencrypt | demo-roster-clients-ca
            """)
    void openShiftsRouterUsesTlsIfTheMembersDo(String values, @Nullable String termination,
            @Nullable String authority) {
        var annotations = Chart
                .render("trustedProxies: [10.1.0.0/24]\ningress: {enabled: true, hosts: [{host: a.test}], tls: [{}]}\n"
                        + values)
                .only("Ingress", "demo-roster").map("metadata.annotations");

        assertThat(annotations.get("route.openshift.io/termination")).isEqualTo(termination);
        assertThat(annotations.get("route.openshift.io/destination-ca-certificate-secret")).isEqualTo(authority);
    }

    @Test
    void aDeletedMemberKeepsServingWithoutLosingItsTimeToStop() {
        assertThat(Chart.render("preStopSeconds: 0").container().find("lifecycle")).isNull();
        Chart newest = ValueSet.READ_REPLICAS.render(KubernetesVersion.NEWEST);
        Chart oldest = ValueSet.READ_REPLICAS.render(KubernetesVersion.OLDEST);

        assertThat(newest.pods()).filteredOn(Pod::restarts).hasSize(2).allSatisfy(pod -> {
            assertThat(pod.get("spec.containers.0.lifecycle.preStop.sleep.seconds")).isEqualTo(5);
            assertThat(pod.get("spec.terminationGracePeriodSeconds")).isEqualTo(65);
            assertThat(pod.text("spec.containers.0.env")).doesNotContain("STOPDELAY");
        });
        assertThat(oldest.pods()).filteredOn(Pod::restarts).hasSize(2)
                .allSatisfy(pod -> assertThat(pod.text("spec.containers.0.env")).contains("STOPDELAY"));
        assertThat(oldest.bind("roster.deployment", DeploymentProperties.class).stopDelay()).hasSeconds(5);
        assertThat(ValueSet.OF_THE_FIRST_CHART.render().container().get("lifecycle.preStop.sleep.seconds"))
                .isEqualTo(5);
    }

    @Test
    void aRedirectHasNoBackend() {
        var route = Chart.render("""
                trustedProxies: [127.0.0.6/32, "::6/128"]
                extraEnv: [{name: SERVER_FORWARDHEADERSSTRATEGY, value: NONE}]
                httpRoute:
                  enabled: true
                  parentRefs: [{name: public, port: 443}]
                  rules:
                    - filters: [{type: RequestRedirect, requestRedirect: {scheme: https}}]
                    - filters: [{type: URLRewrite, urlRewrite: {hostname: roster}}]""").only("HTTPRoute",
                "demo-roster");

        assertThat(route.items("spec.rules")).extracting(rule -> rule.find("backendRefs") != null)
                .containsExactly(false, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"properties: {server.forward-headers-strategy: native}",
            "extraEnv: [{name: SERVER_FORWARDHEADERSSTRATEGY, value: native}]",
            "properties: {roster.http.trusted-proxies: 10.1.0.0/24}"})
    void forwardingThatIsSetOtherwiseIsLeftAlone(String values) {
        var chart = Chart.render("httpRoute: {enabled: true, parentRefs: [{name: public, port: 443}]}\n" + values);

        assertThat(chart.only("HTTPRoute", "demo-roster").text("spec.rules.0.matches.0.path.value")).isEqualTo("/");
        assertThat(chart.matching("BackendTLSPolicy")).isEmpty();
        assertThat(chart.environment().keySet()).noneMatch(name -> name.startsWith("ROSTER_HTTP"));
    }

    private static List<String> portsOf(Manifest service) {
        return service.items("spec.ports").stream().map(port -> port.text("name")).toList();
    }
}
