package dev.roster.system.chart;

import static dev.roster.system.chart.ControllerBed.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.roster.api.kubernetes.DeploymentRollout;
import dev.roster.api.kubernetes.DeploymentRollout.RolloutState;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What the controller writes on both sides, with the oldest supported Kubernetes and only the chart's roles. */
@Timeout(600)
@Tag("long")
class ControllerSyncIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;
    private static ControllerBed bed;

    @BeforeAll
    static void start() throws Exception {
        bed = new ControllerBed(KubernetesVersion.OLDEST, directory);
        bed.install(
                """
                {services: ["vm*", "3ds*", biling], serviceNames: {3ds-gateway: gateway-3ds}, configMaps: ["file*"],
                 secrets: {items: [Db.yaml], tokenSecret: team}, restarts: true}""");
        bed.start("a");
    }

    @AfterAll
    static void stop() {
        bed.close();
    }

    @Test
    void exportsReadinessTerminationZoneAndLabels() {
        bed.export("web", List.of("10.244.1.1", "10.244.1.2", "10.244.1.3 unready"));
        eventually(() -> assertThat(bed.instances("web")).extracting(Instance::status)
                .containsExactly(InstanceStatus.UP, InstanceStatus.UP, InstanceStatus.STARTING));
        Instance first = bed.instances("web").getFirst();
        assertThat(first).extracting(Instance::port, Instance::zone).containsExactly(8080, "east-a");
        assertThat(first.metadata()).containsEntry("app.kubernetes.io/part-of", "shop");

        bed.setEndpoints("web", List.of("10.244.1.1 terminating", "10.244.1.2 unready", "10.244.1.3"));
        bed.roster().registry().deregister("web", "east:10.244.1.3:8080");
        eventually(() -> assertThat(bed.instances("web")).extracting(Instance::status)
                .containsExactly(InstanceStatus.DRAINING, InstanceStatus.DOWN, InstanceStatus.UP));

        patchService("web", "{\"annotations\": {\"roster.dev/port\": \"htpp\"}}");
        awaitProblem("no TCP port 'htpp'");
        assertThat(bed.instances("web")).hasSize(3);
        patchService("web", "{\"annotations\": {\"roster.dev/port\": null, \"roster.dev/service\": \"no name\"}}");
        awaitProblem("Export of no name");
        patchService("web", "{\"annotations\": {\"roster.dev/service\": \"Front\"}}");
        eventually(() -> {
            assertThat(bed.instances("web")).isEmpty();
            assertThat(bed.instances("Front")).hasSize(2);
            assertThat(bed.status("problems")).doesNotContain("Export of no name");
        });
    }

    @Test
    void anInstanceHasTheVersionOfItsPod() {
        bed.createPod("shop", "10.244.6.1", "1.0");
        bed.export("shop", List.of("10.244.6.1", "10.244.6.2"));
        patchService("shop", "{\"labels\": {\"app.kubernetes.io/version\": \"2.0\", \"patched\": \"yes\"}}");
        eventually(() -> assertThat(bed.instances("shop")).allMatch(one -> one.metadata().containsKey("patched"))
                .extracting(Instance::version).containsExactly("1.0", null));

        bed.kubernetes.require("PATCH", ControlPlane.NAMESPACE + "/pods/" + ControllerBed.pod("shop", "10.244.6.1"),
                "{\"metadata\": {\"labels\": {\"app.kubernetes.io/version\": \"1.1\"}}}");
        eventually(() -> assertThat(bed.instances("shop")).extracting(Instance::version).containsExactly("1.1", null));
    }

    @Test
    void reportsServicesThatCannotBeSynced() {
        bed.kubernetes.require("POST", ControllerBed.SERVICES, """
                {"metadata": {"name": "alias", "labels": {"roster.dev/export": "true"}},
                 "spec": {"type": "ExternalName", "externalName": "localhost"}}""");
        awaitProblem("Export of alias, .*ExternalName");
        awaitProblem("Import into infra of biling, .*check the name");
        bed.registerMachine("3ds-other", "10.244.7.1");
        awaitProblem("of 3ds-other, .*serviceNames");
    }

    @Test
    void importsUnderAChosenNameAndDeletesTheFormerOne() {
        bed.kubernetes.require("POST", ControllerBed.SERVICES, """
                {"metadata": {"name": "gateway-3ds"}, "spec": {"ports": [{"port": 1}]}}""");
        bed.registerMachine("3ds-gateway", "10.244.7.2");
        awaitProblem("of 3ds-gateway, ");
        bed.kubernetes.require("POST", ControllerBed.SERVICES,
                """
                {"metadata": {"name": "former", "labels": {"roster.dev/controller": "east"},
                  "annotations": {"roster.dev/source": "3ds-gateway", "roster.dev/name": "former"}}, "spec": {"ports": [{"port": 1}]}}""");
        await("it stays while its new name is taken").during(Duration.ofSeconds(10)).atMost(Duration.ofMinutes(1))
                .until(() -> bed.kubernetes.find("Service", "former").isPresent());

        bed.kubernetes.require("DELETE", ControllerBed.SERVICES + "/gateway-3ds", "");
        awaitAddresses("gateway-3ds", "10.244.7.2");
        bed.registerMachine("3ds-gateway", "10.244.7.3");
        awaitAddresses("gateway-3ds", "10.244.7.2", "10.244.7.3");
        eventually(() -> assertThat(bed.kubernetes.find("Service", "former")).isEmpty());
    }

    @Test
    void theFirstPublicationOfAnOptionalConfigMapRestarts() {
        bed.createDeployment("optional", true, "{\"name\": \"file-late\", \"optional\": true}");
        eventually(() -> assertThat(bed.deploymentAnnotation("optional", "roster.dev/restarts")).isNotNull());
        bed.publish("file-late", "a: 1");
        eventually(() -> assertThat(bed.deploymentAnnotation("optional", "deployment.kubernetes.io/revision"))
                .isEqualTo("2"));
    }

    @Test
    void leavesAPodThatRegistersItselfAlone() {
        bed.export("cart", List.of("10.244.2.1"));
        awaitIds("cart", "east:10.244.2.1:8080");
        bed.registerMachine("cart", "10.244.2.1");
        awaitIds("cart", "10.244.2.1");

        bed.roster().registry().deregister("cart", "10.244.2.1");
        bed.setEndpoints("cart", List.of("10.244.2.1", "10.244.2.2"));
        awaitIds("cart", "east:10.244.2.2:8080");
    }

    /** The second cluster is another namespace of the same API server, with a controller of its own. */
    @Test
    void twoClustersFeedOneServiceAndNothingLoopsBack() throws IOException {
        bed.kubernetes.require("POST", "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings", """
                {"metadata": {"name": "west"}, "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"},
                 "subjects": [{"kind": "ServiceAccount", "namespace": "infra", "name": "demo-roster-controller"}]}""");
        bed.kubernetes.require("POST", "/api/v1/namespaces/default/services",
                """
                {"metadata": {"name": "vm-both", "labels": {"roster.dev/export": "true"}}, "spec": {"ports": [{"port": 80}]}}""");
        bed.kubernetes.require("POST", ControllerBed.SLICES.replace("infra", "default"), """
                {"metadata": {"name": "a", "labels": {"kubernetes.io/service-name": "vm-both"}}, "addressType": "IPv4",
                 "ports": [{"port": 8080}], "endpoints": [{"addresses": ["10.244.3.2"]}]}""");
        bed.start("west", Map.of("cluster", "west", "namespace", "default", "namespaces",
                Map.of("default", Map.of("rosterNamespace", "default"))));
        bed.export("local", List.of("10.244.3.1"));
        patchService("local", "{\"annotations\": {\"roster.dev/service\": \"vm-both\"}}");
        awaitIds("vm-both", "east:10.244.3.1:8080", "west:10.244.3.2:8080");
        awaitAddresses("vm-both", "10.244.3.2");

        patchService("vm-both", "{\"labels\": {\"roster.dev/export\": \"true\"}}");
        bed.kubernetes.require("DELETE", ControllerBed.SERVICES + "/local", "");
        awaitIds("vm-both", "west:10.244.3.2:8080");
    }

    @Test
    void importsMachinesAndKeepsTheServiceUntilItIsRetired() {
        List<String> hosts = List.of("10.244.4.1", "fd00:0:0:0:0:0:0:4", "127.0.0.1");
        hosts.forEach(host -> bed.registerMachine("vm_Billing", host));
        awaitAddresses("vm-billing", "10.244.4.1", "fd00::4");
        awaitProblem("does not accept 127.0.0.1");
        Manifest service = bed.kubernetes.find("Service", "vm-billing").orElseThrow();
        assertThat(service.get("spec.ports.0.port")).isEqualTo(8080);

        bed.roster().registry().drain("vm_Billing", "10.244.4.1", Duration.ofSeconds(25));
        assertThat(ControllerBed.readyAddresses(bed.slices("vm-billing"))).containsExactly("fd00::4");
        bed.slices("vm-billing")
                .forEach(slice -> bed.kubernetes.require("DELETE", ControllerBed.SLICES + "/" + slice.name(), ""));
        awaitAddresses("vm-billing", "fd00::4");

        hosts.forEach(host -> bed.roster().registry().deregister("vm_Billing", host));
        awaitAddresses("vm-billing");
        assertThat(bed.kubernetes.find("Service", "vm-billing")).contains(service);
        bed.roster().api().tell(ApiCall.post("/namespaces/default/services/vm_Billing/retire"));
        eventually(() -> assertThat(bed.kubernetes.find("Service", "vm-billing")).isEmpty());
    }

    @Test
    void aChangedConfigMapRestartsOnlyDeploymentsThatOptIn() {
        bed.publish("file", "text: Grüße\n");
        awaitConfigMap("text: Grüße\n");
        for (boolean optIn : List.of(true, false)) {
            bed.createDeployment("opt-" + optIn, optIn, "{\"name\": \"file\"}");
        }
        eventually(() -> assertThat(bed.deploymentAnnotation("opt-true", "roster.dev/restarts")).isNotNull());
        bed.kubernetes.require("PATCH", ControlPlane.NAMESPACE + "/configmaps/file",
                "{\"data\": {\"file.yaml\": \"by hand\"}}");
        awaitConfigMap("text: Grüße\n");

        bed.publish("file", "text: two\n");
        eventually(() -> assertThat(bed.report().rollouts())
                .filteredOn(rollout -> rollout.item().equals("file"))
                .extracting(DeploymentRollout::deployment, DeploymentRollout::version, DeploymentRollout::state)
                .containsExactly(tuple("opt-true", 2L, RolloutState.COMPLETE)));
        assertThat(bed.deploymentAnnotation("opt-true", "deployment.kubernetes.io/revision")).isEqualTo("2");
        assertThat(bed.deploymentAnnotation("opt-false", "deployment.kubernetes.io/revision")).isEqualTo("1");

        eventually(() -> assertThat(bed.deploymentAnnotation("opt-true", "roster.dev/restarts")).asString()
                .contains("\"completedReplicas\":0"));

        bed.publish("file", "text: '{secret}sesame'\n");
        awaitProblem("version 3 contains secrets");
        awaitConfigMap("text: two\n");
        bed.roster().configs().delete("file", 3);
        eventually(() -> assertThat(bed.kubernetes.find("ConfigMap", "file")).isEmpty());
    }

    @Test
    void keepsAConfigMapWhoseItemRosterHasLostButNotOneThatIsNoLongerSelected() {
        for (String name : List.of("file-lost", "unselected")) {
            bed.kubernetes.require("POST", ControlPlane.NAMESPACE + "/configmaps", """
                    {"metadata": {"name": "%1$s", "labels": {"roster.dev/controller": "east"}, "annotations": {"roster.dev/source": "%1$s"}}}
                    """.formatted(name));
        }
        eventually(() -> assertThat(bed.kubernetes.find("ConfigMap", "unselected")).isEmpty());
        assertThat(bed.kubernetes.find("ConfigMap", "file-lost")).isPresent();
        awaitProblem("file-lost, .*no history");
    }

    @Test
    void aSecretNeedsTheGrantAndTheSecretsRightOfItsNamespace() {
        bed.publish("Db.yaml", "password: '{secret}sesame'\n");
        String token = "{\"metadata\": {\"name\": \"team\"}, \"stringData\": {\"token\": \"%s\"}}";
        String withoutSecrets = bed.applicationToken("team", false);
        bed.grant("team", List.of(new Grant(Role.READER, Grant.Kind.ITEMS, "Db.yaml")));
        bed.kubernetes.require("POST", ControlPlane.NAMESPACE + "/secrets", token.formatted(withoutSecrets));
        awaitProblem("for Db.yaml, .*secrets");
        assertThat(secret()).isEmpty();

        bed.kubernetes.require("PATCH", ControlPlane.NAMESPACE + "/secrets/team",
                token.formatted(bed.applicationToken("team", true)));
        eventually(() -> assertThat(secret()).contains("sesame"));

        bed.grant("team", List.of());
        bed.publish("Db.yaml", "password: '{secret}changed'\n");
        awaitProblem("for Db.yaml, .*reader");
        assertThat(secret()).contains("sesame");
        assertThat(contentOf(directory.resolve("a.log").toFile())).doesNotContain("sesame");

        bed.kubernetes.require("DELETE", ControlPlane.NAMESPACE + "/secrets/db-yaml", "");
        awaitProblem("db-yaml does not exist; .*helm upgrade");
    }

    private static String secret() {
        Manifest secret = bed.kubernetes.find("Secret", "db-yaml").orElseThrow();
        return secret.find("data") == null
                ? ""
                : new String(Base64.getDecoder().decode(secret.map("data").get("Db.yaml").toString()), UTF_8);
    }

    private static void patchService(String name, String metadata) {
        bed.kubernetes.require("PATCH", ControllerBed.SERVICES + "/" + name, "{\"metadata\": " + metadata + "}");
    }

    private static void awaitConfigMap(String content) {
        eventually(() -> assertThat(bed.kubernetes.find("ConfigMap", "file").orElseThrow().map("data"))
                .isEqualTo(Map.of("file.yaml", content)));
    }

    private static void awaitIds(String service, String... ids) {
        eventually(() -> assertThat(bed.instances(service)).extracting(Instance::id).containsExactly(ids));
    }

    private static void awaitAddresses(String service, String... addresses) {
        eventually(() -> assertThat(ControllerBed.readyAddresses(bed.slices(service)))
                .containsExactlyInAnyOrder(addresses));
    }

    private static void awaitProblem(String pattern) {
        eventually(() -> assertThat(bed.status("problems")).containsPattern(pattern));
    }
}
