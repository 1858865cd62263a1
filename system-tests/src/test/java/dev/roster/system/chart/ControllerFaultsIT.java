package dev.roster.system.chart;

import static dev.roster.system.chart.ControllerBed.eventually;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.Instance;
import dev.roster.api.security.GrantsRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.system.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Both sides change during each fault, and have to end equal. The endpoints that live throughout keep their revisions,
 * which shows that they were never missing; the API server's audit log shows what was touched.
 */
@Isolated
@Timeout(1200)
@Tag("long")
class ControllerFaultsIT {
    private static final String LIVE_POD = "10.244.1.1";
    private static final String LIVE_MACHINE = "10.244.2.1";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private ControllerBed bed;
    private int pod;
    private int machine;
    private List<Object> untouched;

    @AfterEach
    void stop() {
        bed.close();
    }

    @Test
    void bothSidesEndEqualAfterEveryFault() throws Exception {
        install();
        apiServerRestarts();
        watchesExpire();
        leaderIsKilled();
        rosterIsDown();
        rosterGrantsAreRevoked();
        kubernetesRightsAreRevoked();
        bed.assertNoWritesFor(Duration.ofSeconds(15));
        assertThat(bed.writes()).allMatch(write -> write.matches(
                "(services|endpointslices)/vm-(steady|changing).*|configmaps/(file|demo-roster-controller)"));
        rosterNamespaceChanges();
    }

    private void install() throws Exception {
        bed = new ControllerBed(KubernetesVersion.NEWEST, directory);
        bed.install("{services: ['vm-*'], configMaps: ['file*'], restarts: true}");
        bed.kubernetes.require("POST", ControllerBed.SERVICES, """
                {"metadata": {"name": "vm-foreign"}, "spec": {"ports": [{"port": 1}]}}""");
        bed.kubernetes.require("POST", ControlPlane.NAMESPACE + "/configmaps",
                "{\"metadata\": {\"name\": \"file-foreign\"}}");
        bed.publish("file-foreign", "a: 1");
        Stream.of("vm-foreign", "vm-steady", "vm-changing", "web")
                .forEach(name -> bed.registerMachine(name, LIVE_MACHINE));
        bed.export("web", List.of(LIVE_POD));
        changeKubernetes();
        changeRoster();
        bed.start("a");
        awaitEqual("the start");
    }

    private void apiServerRestarts() throws IOException {
        bed.kubernetes.killApiServer();
        changeRoster();
        eventually(() -> {
            assertThat(bed.report().kubernetesUnreachableSince()).isNotNull();
            assertThat(contentOf(directory.resolve("a.log").toFile())).contains("no longer the leader");
        });
        bed.kubernetes.restartApiServer();
        changeKubernetes();
        awaitEqual("a restart of the API server");
    }

    /** The controller keeps its Lease but cannot resume its watches, until a new API server has lost their history. */
    private void watchesExpire() throws Exception {
        bed.delete(bed.syncBinding());
        bed.kubernetes.killApiServer();
        bed.kubernetes.restartApiServer();
        eventually(() -> assertThat(bed.status("problems")).contains("Cannot watch EndpointSlices"));
        changeKubernetes();
        changeRoster();
        bed.kubernetes.killApiServer();
        bed.kubernetes.restartApiServer();
        int before = bed.kubernetes.controllerRequests().size();
        bed.create(bed.syncBinding());
        awaitEqual("expired watches");
        List<String> verbs = bed.kubernetes.controllerRequests().stream().skip(before)
                .filter(request -> "endpointslices".equals(request.find("objectRef.resource")))
                .map(request -> request.text("verb") + " " + request.find("responseStatus.code")).toList();
        System.out.println("Requests for EndpointSlices after the expiry: " + verbs);
        assertThat(verbs).contains("list 200");
    }

    private void leaderIsKilled() throws IOException {
        bed.start("b");
        Processes.kill(bed.leader());
        changeKubernetes();
        changeRoster();
        awaitEqual("a killed leader");
    }

    private void rosterIsDown() throws IOException {
        bed.server.kill();
        changeKubernetes();
        eventually(() -> assertThat(bed.status("rosterUnreachableSince")).isNotEmpty());
        String since = bed.status("rosterUnreachableSince");
        replaceLeader("c");
        assertThat(bed.status("rosterUnreachableSince")).isEqualTo(since);
        bed.server.start().awaitReady();
        changeRoster();
        awaitEqual("an outage of Roster");
    }

    private void rosterGrantsAreRevoked() {
        bed.grant("kubernetes-controller", List.of());
        changeKubernetes();
        changeRoster();
        eventually(() -> assertThat(bed.status("problems")).contains("Export of web", "for file,"));
        bed.grant("kubernetes-controller", ControllerBed.GRANTS);
        awaitEqual("revoked grants");
    }

    /** A new leader that may not list anything must not take that for an empty cluster. */
    private void kubernetesRightsAreRevoked() throws IOException {
        bed.delete(bed.syncBinding());
        replaceLeader("d");
        changeKubernetes();
        changeRoster();
        eventually(() -> assertThat(bed.report().problems())
                .anyMatch(text -> text.matches("Cannot watch Services.*forbidden.*")));
        bed.create(bed.syncBinding());
        awaitEqual("revoked roles");
    }

    /** The item has the same version in both namespaces, and the former one denies access at first. */
    private void rosterNamespaceChanges() throws IOException {
        bed.createDeployment("reader", true, "{\"name\": \"file\"}");
        eventually(() -> assertThat(bed.deploymentAnnotation("reader", "roster.dev/restarts")).isNotNull());
        RosterClient prod = bed.roster().inNamespace("prod");
        prod.configs().create("file", new PublishRequest(ConfigFormat.YAML, "b: 1", null));
        for (int version = 1; version < machine; version++) {
            prod.configs().publish("file", version, new PublishRequest(ConfigFormat.YAML, "b: " + (version + 1), null));
        }
        prod.api().tell(ApiCall.put("/namespaces/prod/grants/application:default:kubernetes-controller")
                .body(new GrantsRequest(ControllerBed.GRANTS, null)));
        bed.leader().destroy();
        bed.grant("kubernetes-controller", List.of());
        bed.start("e",
                Map.of("namespaces", Map.of("infra", Map.of("rosterNamespace", "prod", "configMaps", List.of("file"),
                        "restarts", true))));

        eventually(() -> {
            assertThat(bed.deploymentAnnotation("reader", "deployment.kubernetes.io/revision")).isEqualTo("2");
            assertThat(prod.registry().get("web").instances()).hasSize(2);
            assertThat(bed.status("problems")).contains("Instances left in namespace default");
        });
        bed.grant("kubernetes-controller", ControllerBed.GRANTS);
        eventually(() -> {
            assertThat(bed.instances("web")).extracting(Instance::host).containsExactly(LIVE_MACHINE);
            assertThat(bed.status("rosterNamespaces")).isEqualTo("prod");
            assertThat(bed.status("problems")).isEmpty();
        });
        aNamespaceRejectsTheController(prod);
    }

    /** Its report says nothing there. Then it leaves that namespace, which the status has lost, as with 0.2.0. */
    private void aNamespaceRejectsTheController(RosterClient prod) throws IOException {
        bed.leader().destroy();
        bed.start("f", Map.of("namespaces", Map.of("infra", Map.of("rosterNamespace", "default"), "default",
                Map.of("rosterNamespace", "closed")), "formerNamespaces", List.of("prod")));
        bed.kubernetes.require("PATCH", ControlPlane.NAMESPACE + "/configmaps/" + ControllerBed.NAME,
                "{\"data\": {\"rosterNamespaces\": null}}");
        eventually(() -> {
            assertThat(bed.report().problems()).anyMatch(text -> text.startsWith("Status report to closed"));
            assertThat(prod.registry().find("web").stream().flatMap(web -> web.instances().stream())).isEmpty();
        });
    }

    private void replaceLeader(String replica) throws IOException {
        bed.leader().destroy();
        bed.start(replica);
        eventually(() -> assertThat(bed.status("leader")).isEqualTo(replica));
    }

    private void changeKubernetes() {
        if (pod > 0) {
            bed.kubernetes.require("DELETE", ControllerBed.SERVICES + "/job-" + pod, "");
        }
        pod++;
        bed.export("job-" + pod, List.of("10.244.5.1"));
        bed.setEndpoints("web", List.of(LIVE_POD, "10.244.3." + pod));
    }

    private void changeRoster() {
        if (machine > 0) {
            bed.roster().registry().deregister("vm-changing", "10.244.4." + machine);
        }
        machine++;
        bed.registerMachine("vm-changing", "10.244.4." + machine);
        bed.publish("file", "a: " + machine);
    }

    private void awaitEqual(String fault) {
        long start = System.nanoTime();
        eventually(() -> {
            assertThat(bed.instances("web")).extracting(Instance::host).containsExactly(LIVE_MACHINE, LIVE_POD,
                    "10.244.3." + pod);
            assertThat(bed.instances("job-" + pod)).hasSize(1);
            assertThat(bed.instances("job-" + (pod - 1))).isEmpty();
            assertThat(ControllerBed.readyAddresses(bed.slices("vm-steady"))).containsExactly(LIVE_MACHINE);
            assertThat(ControllerBed.readyAddresses(bed.slices("vm-changing"))).containsExactly(LIVE_MACHINE,
                    "10.244.4." + machine);
            assertThat(bed.kubernetes.find("ConfigMap", "file").orElseThrow().map("data"))
                    .isEqualTo(Map.of("file.yaml", "a: " + machine));
        });
        System.out.printf("Equal %.1f s after %s%n", (System.nanoTime() - start) / 1e9, fault);
        eventually(() -> {
            assertThat(bed.status("problems").lines()).hasSize(2).allMatch(line -> line.contains("-foreign exists"));
            assertThat(bed.status("rosterUnreachableSince")).isEmpty();
            assertThat(bed.report().kubernetesUnreachableSince()).isNull();
        });
        List<Object> now = List.of(bed.instances("web").subList(0, 2), bed.slices("vm-steady"),
                bed.slices("vm-changing").getFirst().text("metadata.uid"),
                bed.kubernetes.find("ConfigMap", "file").orElseThrow().text("metadata.uid"));
        untouched = requireNonNullElse(untouched, now);
        assertThat(now).as("after " + fault).isEqualTo(untouched);
    }
}
