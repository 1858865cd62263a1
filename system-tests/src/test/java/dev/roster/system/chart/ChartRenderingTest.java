package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.DryRun;
import com.marcnuri.helm.Helm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The objects that the chart makes, by default and with changed values. */
@ResourceLock(KubernetesApi.RESOURCE)
class ChartRenderingTest {

    @AutoClose
    private final KubernetesApi kubernetes = new KubernetesApi();

    @Test
    void lintsWithoutComplaint() {
        var lint = Chart.lint();

        assertThat(lint.isFailed()).as("%s", lint.getMessages()).isFalse();
    }

    @Test
    void makesAClusterOfThree() {
        var chart = Chart.render();

        assertThat(chart.kinds()).containsExactlyInAnyOrder("StatefulSet/demo-roster", "Service/demo-roster",
                "Service/demo-roster-headless", "Secret/demo-roster-cluster-tls", "Secret/demo-roster-master-key",
                "ServiceAccount/demo-roster", "NetworkPolicy/demo-roster", "PodDisruptionBudget/demo-roster",
                "Pod/demo-roster-test");
        assertThat(chart.statefulSet().get("spec.replicas")).isEqualTo(3);
        assertThat(chart.statefulSet().text("spec.podManagementPolicy")).isEqualTo("Parallel");
        assertThat(chart.manifests()).allSatisfy(
                manifest -> assertThat(manifest.text("metadata.namespace")).isEqualTo("infra"));
    }

    @Test
    void runsTheVersionThatItBelongsTo() {
        var container = Chart.render().container();

        assertThat(container.text("image")).isEqualTo("roster:" + System.getProperty("roster.version"));
    }

    @Test
    void everySelectorFindsThePods() {
        var chart = Chart.render("networkPolicy: {clients: [{podSelector: {matchLabels: {app: shop}}}]}");
        var labels = chart.statefulSet().map("spec.template.metadata.labels");

        var ours = chart.podSelectors().stream().filter(selector -> !selector.equals(Map.of("app", "shop")))
                .filter(selector -> !selector.containsValue("roster-job")).toList();

        // StatefulSet, both services, budget, two of the spread, policy: itself, its two sources.
        assertThat(ours).hasSize(9).allSatisfy(
                selector -> assertThat(labels.entrySet().containsAll(selector.entrySet())).as("%s", selector).isTrue());
    }

    @Test
    void servicesLeadToPortsOfThePods() {
        var chart = Chart.render();
        var ports = chart.container().items("ports").stream()
                .collect(Collectors.toMap(port -> port.text("name"), port -> port.get("containerPort")));

        assertThat(ports).isEqualTo(Map.of("http", 7400, "raft", 7401));
        assertThat(chart.matching("Service").flatMap(service -> service.items("spec.ports").stream()))
                .allSatisfy(port -> assertThat(ports).containsKey(port.text("targetPort")));
        assertThat(chart.only("Service", "demo-roster").items("spec.ports")).singleElement()
                .satisfies(port -> assertThat(port.get("port")).isEqualTo(7400));
    }

    @Test
    void opensThePortOfAProtocolAllTheWay() {
        var chart = Chart.render("{replicaCount: 1, protocols: {etcd: 12379}}");

        assertThat(chart.environment()).containsEntry("ROSTER_PROTOCOL_ENABLED", "etcd")
                .containsEntry("ROSTER_PROTOCOL_ETCD_PORT", "12379");
        assertThat(chart.environment().get("ROSTER_PROTOCOL_ADVERTISEDHOST"))
                .startsWith("demo-roster-0.demo-roster-headless.infra");
        assertThat(chart.container().items("ports"))
                .extracting(port -> port.text("name") + " " + port.get("containerPort")).contains("etcd 12379");
        assertThat(chart.matching("Service")).hasSize(2).allSatisfy(service -> assertThat(service.items("spec.ports"))
                .extracting(port -> port.text("targetPort") + " " + port.get("port")).contains("etcd 12379"));
        assertThat(chart.only("NetworkPolicy", "demo-roster").items("spec.ingress").getFirst().items("ports"))
                .extracting(port -> port.text("port")).containsExactly("http", "etcd");
    }

    @Test
    void opensDnsForUdpToo() {
        var chart = Chart.render("{protocols: {eureka: 8761, config: 8888, consul: 8500, dns: 8600}}");

        assertThat(chart.environment()).containsEntry("ROSTER_PROTOCOL_ENABLED", "config,consul,dns,eureka");
        assertThat(chart.container().items("ports")).filteredOn(port -> "UDP".equals(port.find("protocol")))
                .extracting(port -> port.text("name") + " " + port.get("containerPort"))
                .containsExactly("dns-udp 8600");
        assertThat(chart.matching("Service")).hasSize(2).allSatisfy(service -> assertThat(service.items("spec.ports"))
                .filteredOn(port -> "UDP".equals(port.find("protocol")))
                .extracting(port -> port.text("targetPort") + " " + port.get("port")).containsExactly("dns-udp 8600"));
        assertThat(chart.only("NetworkPolicy", "demo-roster").items("spec.ingress").getFirst().items("ports"))
                .extracting(port -> port.text("port") + " " + port.text("protocol")).contains("dns TCP", "dns-udp UDP");
    }

    @Test
    void opensBothPortsOfNacos() {
        var chart = Chart.render("{protocols: {nacos: 8848}}");

        assertThat(chart.environment()).containsEntry("ROSTER_PROTOCOL_ENABLED", "nacos");
        assertThat(chart.container().items("ports"))
                .extracting(port -> port.text("name") + " " + port.get("containerPort"))
                .contains("nacos 8848", "nacos-grpc 9848");
        assertThat(chart.matching("Service")).hasSize(2).allSatisfy(service -> assertThat(service.items("spec.ports"))
                .extracting(port -> port.text("targetPort") + " " + port.get("port")).contains("nacos-grpc 9848"));
        assertThat(chart.only("NetworkPolicy", "demo-roster").items("spec.ingress").getFirst().items("ports"))
                .extracting(port -> port.text("port")).contains("nacos", "nacos-grpc");
    }

    @Test
    void membersHaveNamesBeforeTheyAreReady() {
        var chart = Chart.render();
        var headless = chart.only("Service", chart.statefulSet().text("spec.serviceName"));

        assertThat(headless.text("spec.clusterIP")).isEqualTo("None");
        assertThat(headless.get("spec.publishNotReadyAddresses")).isEqualTo(true);
        assertThat(chart.environment()).containsEntry("ROSTER_CLUSTER_MEMBERS",
                "demo-roster-0=demo-roster-0.demo-roster-headless.infra.svc:7401,"
                        + "demo-roster-1=demo-roster-1.demo-roster-headless.infra.svc:7401,"
                        + "demo-roster-2=demo-roster-2.demo-roster-headless.infra.svc:7401");
        assertThat(chart.container().items("env"))
                .filteredOn(variable -> variable.text("name").equals("ROSTER_CLUSTER_MEMBER")).singleElement()
                .satisfies(variable -> assertThat(variable.text("valueFrom.fieldRef.fieldPath"))
                        .isEqualTo("metadata.name"));
    }

    @Test
    void probesTellAliveFromReady() {
        var container = Chart.render("probes: {startupSeconds: 120, periodSeconds: 7}").container();

        assertThat(container.text("startupProbe.httpGet.path")).isEqualTo("/actuator/health/liveness");
        assertThat(container.text("livenessProbe.httpGet.path")).isEqualTo("/actuator/health/liveness");
        assertThat(container.text("readinessProbe.httpGet.path")).isEqualTo("/actuator/health/readiness");
        assertThat(List.of("startup", "liveness", "readiness")).allSatisfy(
                probe -> assertThat(container.text(probe + "Probe.httpGet.port")).isEqualTo("http"));
        assertThat((int) container.get("startupProbe.periodSeconds")
                * (int) container.get("startupProbe.failureThreshold")).isEqualTo(120);
        assertThat(container.get("readinessProbe.periodSeconds")).isEqualTo(7);
    }

    @Test
    void leadsReadersToMembersWithoutALeaderIfWanted() {
        var container = Chart.render("probes: {serviceLeadsTo: readers}").container();

        assertThat(container.text("readinessProbe.httpGet.path")).isEqualTo("/actuator/health/readers");
        assertThat(container.text("livenessProbe.httpGet.path")).isEqualTo("/actuator/health/liveness");
    }

    @Test
    void probesAndClientsUseTlsWithACertificate() {
        var chart = Chart.render("service: {tlsSecret: web}");

        assertThat(List.of("startup", "liveness", "readiness")).allSatisfy(
                probe -> assertThat(chart.container().text(probe + "Probe.httpGet.scheme")).isEqualTo("HTTPS"));
        assertThat(chart.environment()).containsEntry("SERVER_SSL_CERTIFICATE", "/etc/roster/tls/tls.crt")
                .containsEntry("SERVER_SSL_CERTIFICATEPRIVATEKEY", "/etc/roster/tls/tls.key");
        assertThat(chart.container().items("volumeMounts"))
                .filteredOn(mount -> mount.text("mountPath").equals("/etc/roster/tls")).singleElement()
                .satisfies(mount -> assertThat(mount.text("name")).isEqualTo("tls"));
        assertThat(Chart.render().container().find("readinessProbe.httpGet.scheme")).isNull();
    }

    @Test
    void podsHaveNoPrivileges() {
        var chart = Chart.render();
        var pod = new Manifest(chart.statefulSet().map("spec.template"));
        var container = chart.container();

        assertThat(pod.get("spec.automountServiceAccountToken")).isEqualTo(false);
        assertThat(pod.get("spec.securityContext.runAsNonRoot")).isEqualTo(true);
        assertThat(pod.get("spec.securityContext.fsGroup")).isEqualTo(7400);
        assertThat(pod.text("spec.securityContext.seccompProfile.type")).isEqualTo("RuntimeDefault");
        assertThat(container.get("securityContext.readOnlyRootFilesystem")).isEqualTo(true);
        assertThat(container.get("securityContext.allowPrivilegeEscalation")).isEqualTo(false);
        assertThat(container.get("securityContext.capabilities.drop")).isEqualTo(List.of("ALL"));
    }

    @Test
    void writesToItsVolumeAndToTmpOnly() {
        var chart = Chart.render("persistence: {size: 20Gi, storageClass: fast, annotations: {team: infra}}");
        var claim = chart.statefulSet().items("spec.volumeClaimTemplates").getFirst();

        assertThat(chart.container().items("volumeMounts")).filteredOn(mount -> mount.find("readOnly") == null)
                .extracting(mount -> mount.text("name") + " " + mount.text("mountPath"))
                .containsExactlyInAnyOrder("data /var/lib/roster", "tmp /tmp");
        assertThat(chart.environment()).containsEntry("ROSTER_DATADIR", "/var/lib/roster");
        assertThat(claim.name()).isEqualTo("data");
        assertThat(claim.text("spec.resources.requests.storage")).isEqualTo("20Gi");
        assertThat(claim.text("spec.storageClassName")).isEqualTo("fast");
        assertThat(claim.map("metadata.annotations")).isEqualTo(Map.of("team", "infra"));
    }

    @Test
    void onlyMembersReachTheMembersPort() {
        var policy = Chart.render().only("NetworkPolicy", "demo-roster");

        var raft = policy.items("spec.ingress").stream()
                .filter(rule -> rule.text("ports.0.port").equals("raft")).toList();
        var http = policy.items("spec.ingress").stream()
                .filter(rule -> rule.text("ports.0.port").equals("http")).toList();

        assertThat(raft).singleElement().satisfies(
                rule -> assertThat(rule.items("from")).singleElement().satisfies(
                        source -> assertThat(source.map("podSelector.matchLabels"))
                                .isEqualTo(policy.map("spec.podSelector.matchLabels"))));
        assertThat(http).singleElement().satisfies(rule -> assertThat(rule.find("from")).isNull());
    }

    @Test
    void clientsCanBeLimited() {
        var policy = Chart.render("networkPolicy: {clients: [{namespaceSelector: {}}]}")
                .only("NetworkPolicy", "demo-roster");

        var sources = policy.items("spec.ingress").getFirst().items("from");

        assertThat(sources).hasSize(3).anySatisfy(
                source -> assertThat(source.get("namespaceSelector")).isEqualTo(Map.of()));
    }

    @Test
    void aSingleServerThatIsRenderedOutsideTheClusterNeedsNoSecret() {
        var chart = Chart.renderAsGiven("{replicaCount: 1, secrets: {allowNoMasterKey: true}}");

        assertThat(chart.matching("Secret")).isEmpty();
        assertThat(chart.environment().keySet()).noneMatch(name -> name.contains("TLS") || name.endsWith("MEMBERS"));
        assertThat(chart.container().items("ports")).extracting(port -> port.text("name")).containsExactly("http");
    }

    @Test
    void takesPropertiesAndVariables() {
        var container = Chart.render("""
                properties: {roster.registry.default-ttl: 20s, logging.level.root: WARN, server.port: 7400}
                extraEnv: [{name: JDK_JAVA_OPTIONS, value: -Xlog:gc}]
                """).container();

        assertThat((List<?>) container.get("args")).asString().isEqualTo("[--logging.level.root=WARN, "
                + "--roster.registry.default-ttl=20s, --server.port=7400]");
        assertThat(container.items("env")).anySatisfy(
                variable -> assertThat(variable.content()).isEqualTo(
                        Map.of("name", "JDK_JAVA_OPTIONS", "value", "-Xlog:gc")));
    }

    // Helm reads every number as a float, and writes 1000000 as 1e+06 unless it is told otherwise.
    @Test
    void writesNumbersAsTheyStand() {
        var chart = Chart.render("""
                properties: {roster.audit.max-entries: 1000000, roster.lease.hold-back.threshold: 0.15, a: 123456789012, b: true}
                terminationGracePeriodSeconds: 10000000
                """);

        assertThat((List<?>) chart.container().get("args")).asString().isEqualTo("[--a=123456789012, --b=true, "
                + "--roster.audit.max-entries=1000000, --roster.lease.hold-back.threshold=0.15]");
        assertThat(chart.statefulSet().get("spec.template.spec.terminationGracePeriodSeconds")).isEqualTo(10_000_005);
    }

    @Test
    void takesTheAdminsPasswordFromASecret() {
        var chart = Chart.render("admin: {passwordSecret: sesame}");
        var file = Path.of(chart.environment().get("ROSTER_SECURITY_ADMINPASSWORDFILE"));

        var mount = chart.container().items("volumeMounts").stream()
                .filter(candidate -> file.startsWith(candidate.text("mountPath"))).findFirst().orElseThrow();
        var volume = chart.statefulSet().items("spec.template.spec.volumes").stream()
                .filter(candidate -> candidate.text("name").equals(mount.text("name"))).findFirst().orElseThrow();

        assertThat(volume.text("secret.secretName")).isEqualTo("sesame");
        assertThat(mount.text("mountPath") + "/" + volume.text("secret.items.0.path")).isEqualTo(file.toString());
        assertThat(Chart.render().environment()).doesNotContainKey("ROSTER_SECURITY_ADMINPASSWORDFILE");
    }

    @Test
    void takesAnImageByDigest() {
        var digest = "sha256:" + "0123456789abcdef".repeat(4);

        var container = Chart.render("image: {repository: example.org/roster, tag: x, digest: '" + digest
                + "', pullPolicy: Always}").container();

        assertThat(container.text("image")).isEqualTo("example.org/roster@" + digest);
        assertThat(container.text("imagePullPolicy")).isEqualTo("Always");
    }

    @Test
    void everyOptionalPartCanBeLeftOut() {
        var chart = Chart.render("""
                networkPolicy: {enabled: false}
                podDisruptionBudget: {enabled: false}
                serviceAccount: {create: false}
                topologySpread: []
                """);

        assertThat(chart.kinds()).containsExactlyInAnyOrder("StatefulSet/demo-roster", "Service/demo-roster",
                "Service/demo-roster-headless", "Secret/demo-roster-cluster-tls", "Secret/demo-roster-master-key",
                "Pod/demo-roster-test");
        assertThat(chart.statefulSet().text("spec.template.spec.serviceAccountName")).isEqualTo("default");
        assertThat(chart.statefulSet().find("spec.template.spec.topologySpreadConstraints")).isNull();
    }

    @Test
    void placesPodsAsAsked() {
        var pod = new Manifest(Chart.render("""
                nodeSelector: {disk: nvme}
                tolerations: [{key: registry, operator: Exists}]
                affinity: {nodeAffinity: {}}
                priorityClassName: important
                podLabels: {team: infra}
                podAnnotations: {note: hello}
                imagePullSecrets: [{name: pull}]
                topologySpread: [{topologyKey: rack, maxSkew: 2, whenUnsatisfiable: DoNotSchedule}]
                """).statefulSet().map("spec.template"));

        assertThat(pod.map("spec.nodeSelector")).isEqualTo(Map.of("disk", "nvme"));
        assertThat(pod.text("spec.tolerations.0.key")).isEqualTo("registry");
        assertThat(pod.map("spec.affinity")).isEqualTo(Map.of("nodeAffinity", Map.of()));
        assertThat(pod.text("spec.priorityClassName")).isEqualTo("important");
        assertThat(pod.text("metadata.labels.team")).isEqualTo("infra");
        assertThat(pod.text("metadata.annotations.note")).isEqualTo("hello");
        assertThat(pod.text("spec.imagePullSecrets.0.name")).isEqualTo("pull");
        assertThat(pod.items("spec.topologySpreadConstraints")).singleElement().satisfies(spread -> {
            assertThat(spread.text("topologyKey")).isEqualTo("rack");
            assertThat(spread.get("maxSkew")).isEqualTo(2);
        });
    }

    @Test
    void takesOtherNames() {
        var chart = Chart.render("fullnameOverride: registry");

        assertThat(chart.kinds()).contains("StatefulSet/registry", "Service/registry", "Service/registry-headless");
        assertThat(chart.environment().get("ROSTER_CLUSTER_MEMBERS"))
                .startsWith("registry-0=registry-0.registry-headless.infra.svc:7401,");
    }

    @Test
    void notesSayHowToGetIn() {
        var notes = notes(Map.of());

        assertThat(notes).contains("http://demo-roster.infra.svc:7400",
                "kubectl -n infra port-forward service/demo-roster 7400:7400",
                "for i in 0 1 2; do kubectl -n infra exec demo-roster-$i -- java",
                "/opt/roster/roster.jar admin-password --roster.data-dir=/var/lib/roster",
                "kubectl -n infra get secret demo-roster-master-key -o yaml");
    }

    @Test
    void notesWarnOfTheDefaultImage() {
        assertThat(notes(Map.of())).contains("is in no registry",
                "helm -n infra upgrade demo helm/roster --reuse-values --set image.repository=REGISTRY/roster");
        assertThat(notes(Map.of("image.repository", "example.org/roster"))).doesNotContain("is in no registry");
    }

    private static String notes(Map<String, String> values) {
        var helm = new Helm(Chart.FOLDER).install().withName("demo").withNamespace("infra").withKubeVersion("1.31.0")
                .clientOnly().withDryRunOption(DryRun.CLIENT).set("secrets.generateOffline", true);
        values.forEach(helm::set);
        return helm.call().getOutput();
    }
}
