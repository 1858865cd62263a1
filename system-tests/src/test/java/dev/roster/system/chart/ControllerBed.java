package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.kubernetes.ControllerListing;
import dev.roster.api.kubernetes.ControllerReport;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.security.ApplicationTokenRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.GrantsRequest;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.PageRequest;
import dev.roster.client.RosterClient;
import dev.roster.system.Processes;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A real control plane, a Roster server, and controllers as processes with the settings and roles that the chart renders.
 * Unlike in a cluster, all listen on loopback, and no pods run: tests write EndpointSlices themselves, with
 * addresses that nothing calls. {@link ControllerChartIT} has pods.
 */
final class ControllerBed implements AutoCloseable {
    static final String NAME = "demo-roster-controller";
    static final int MEMORY_MIB = 256;
    static final String SERVICES = ControlPlane.NAMESPACE + "/services";
    static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/infra/endpointslices";
    static final List<Grant> GRANTS = List.of(new Grant(Role.APPLICATION, Grant.Kind.SERVICES, null),
            new Grant(Role.READER, Grant.Kind.ITEMS, null));
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/infra/deployments";
    private static final JsonMapper JSON = JsonMapper.shared();

    final ControlPlane kubernetes;
    final RosterProcess server;
    private final Map<String, Process> replicas = new HashMap<>();
    private final Map<String, String> podIds = new HashMap<>();
    private final Path directory;
    private RosterClient roster;
    private Chart chart;

    ControllerBed(KubernetesVersion version, Path directory, String... serverOptions) throws IOException {
        this.directory = directory;
        System.out.println("Logs are in " + directory);
        kubernetes = new ControlPlane(version, directory.resolve("kubernetes"));
        server = RosterProcess.builder().jvmOptions(serverOptions).build();
    }

    /** Installs everything but the pods, with the given entry of {@code controller.namespaces} for {@code infra}. */
    void install(String selection) throws IOException, InterruptedException {
        kubernetes.startControllers();
        install(selection, server.start().awaitReady().client());
    }

    /** Installs for a server that runs already, and without Kubernetes' own controllers. */
    void install(String selection, RosterClient admin) throws IOException, InterruptedException {
        roster = admin;
        Path values = Files.writeString(directory.resolve("values.yaml"), """
                secrets: {generateOffline: true}
                controller: {enabled: true, cluster: east, tokenSecret: unused, addresses: ["%s"], namespaces: {infra: %s}}
                """.formatted(server.address(), selection));
        chart = new Chart(Chart.parse(kubernetes.helm("template", "demo", Chart.FOLDER.toString(), "--values=" + values,
                "--show-only=templates/controller.yaml")));
        chart.manifests().stream().filter(manifest -> !manifest.kind().equals("Deployment")).forEach(this::create);
        issueTokens();
    }

    /** Writes the token files of the controller. */
    void issueTokens() throws IOException {
        Files.writeString(directory.resolve("roster-token"), applicationToken("kubernetes-controller", false));
        grant("kubernetes-controller", GRANTS);
        Files.writeString(directory.resolve("kubernetes-token"), kubernetes
                .require("POST", ControlPlane.NAMESPACE + "/serviceaccounts/" + NAME + "/token", "{}")
                .text("status.token"));
    }

    RosterClient roster() {
        return roster;
    }

    Manifest serviceAccount() {
        return chart.only("ServiceAccount", NAME);
    }

    Manifest syncBinding() {
        return chart.only("RoleBinding", NAME + "-sync");
    }

    void create(Manifest manifest) {
        kubernetes.require("POST", collection(manifest), JSON.writeValueAsString(manifest.content()));
    }

    void delete(Manifest manifest) {
        kubernetes.require("DELETE", collection(manifest) + "/" + manifest.name(), "");
    }

    private static String collection(Manifest manifest) {
        String api = manifest.text("apiVersion");
        return (api.equals("v1") ? "/api/" : "/apis/") + api + "/namespaces/infra/"
                + manifest.kind().toLowerCase(Locale.ROOT) + "s";
    }

    Process start(String replica) throws IOException {
        return start(replica, Map.of());
    }

    Process start(String replica, Map<String, Object> changes) throws IOException {
        Map<?, ?> rendered = JSON.readValue(chart.pod("controller").text("spec.containers.0.env.0.value"), Map.class);
        Map<Object, Object> settings = new HashMap<>(rendered);
        settings.put("listen", "http://127.0.0.1:0");
        settings.put("roster", Map.of("addresses", List.of(server.address()), "tokenFile", "roster-token"));
        settings.put("kubernetes", Map.of("addresses", List.of("https://127.0.0.1:" + kubernetes.port()), "tokenFile",
                "kubernetes-token", "caFile", kubernetes.certificate().toString()));
        settings.putAll(changes);
        ProcessBuilder process = new ProcessBuilder(
                Images.entryPoint(chart.pod("controller").text("spec.containers.0.image")).orElseThrow())
                .directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve(replica + ".log").toFile());
        process.environment().clear();
        process.environment()
                .putAll(Map.of("POD_NAME", replica, "ROSTER_CONTROLLER_SETTINGS", JSON.writeValueAsString(settings)));
        replicas.put(replica, process.start());
        return replicas.get(replica);
    }

    Process leader() {
        return replicas
                .get(kubernetes.require("GET", "/apis/coordination.k8s.io/v1/namespaces/infra/leases/" + NAME, "")
                        .text("spec.holderIdentity"));
    }

    String applicationToken(String application, boolean secrets) {
        String path = "/namespaces/default/applications/" + application;
        roster.api().tell(ApiCall.put(path).body(Map.of()));
        return roster.as(() -> Credentials.user("admin", server.adminPassword())).api()
                .ask(ApiCall.post(path + "/tokens")
                        .body(new ApplicationTokenRequest("test", Duration.ofDays(1), secrets, null)),
                        IssuedToken.class)
                .secret();
    }

    void grant(String application, List<Grant> grants) {
        String path = "/namespaces/default/grants/application:default:" + application;
        roster.api().tell(
                grants.isEmpty() ? ApiCall.delete(path) : ApiCall.put(path).body(new GrantsRequest(grants, null)));
    }

    /** Creates a labelled Service, and a slice of the same name. */
    void export(String name, List<String> addresses) {
        kubernetes.require("POST", SLICES, """
                {"metadata": {"name": "%s", "labels": {"kubernetes.io/service-name": "%s"}}, "addressType": "IPv4",
                 "ports": [{"name": "http", "port": 8080}], "endpoints": %s}""".formatted(name, name,
                endpoints(name, addresses)));
        kubernetes.require("POST", SERVICES, """
                {"metadata": {"name": "%s", "labels": {"roster.dev/export": "true", "app.kubernetes.io/part-of": "shop", "empty": ""}},
                 "spec": {"ports": [{"name": "http", "port": 80}]}}""".formatted(name));
    }

    /** Replaces the endpoints. An address may be followed by " unready" or " terminating". */
    void setEndpoints(String name, List<String> addresses) {
        kubernetes.require("PATCH", SLICES + "/" + name, "{\"endpoints\": " + endpoints(name, addresses) + "}");
    }

    /** Creates the object of an endpoint's pod, which never runs. Call it before the endpoint is written. */
    void createPod(String service, String address, String version) {
        podIds.put(address, kubernetes.require("POST", ControlPlane.NAMESPACE + "/pods", """
                {"metadata": {"name": "%s", "labels": {"app.kubernetes.io/version": "%s"}},
                 "spec": {"serviceAccountName": "%s", "securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}},
                  "containers": [{"name": "a", "image": "a",
                   "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}
                """.formatted(pod(service, address), version, NAME)).text("metadata.uid"));
    }

    static String pod(String service, String address) {
        return service + "-" + address.replace('.', '-');
    }

    private String endpoints(String name, List<String> addresses) {
        return JSON.writeValueAsString(addresses.stream().map(text -> {
            String address = text.split(" ", 2)[0];
            return Map.of("addresses", List.of(address), "zone", "east-a", "nodeName", "node-1",
                    "conditions", Map.of("ready", text.equals(address), "terminating", text.endsWith("terminating")),
                    "targetRef",
                    Map.of("kind", "Pod", "namespace", "infra", "name", pod(name, address), "uid",
                            podIds.getOrDefault(address, UUID.nameUUIDFromBytes(address.getBytes(UTF_8)).toString())));
        }).toList());
    }

    /** Creates a Deployment without pods that mounts a ConfigMap, given as the JSON of a volume's source. */
    void createDeployment(String name, boolean restarts, String configMap) {
        kubernetes.require("POST", DEPLOYMENTS, """
                {"metadata": {"name": "%1$s", "labels": {"roster.dev/restart": "%2$s"}},
                 "spec": {"replicas": 0, "selector": {"matchLabels": {"a": "%1$s"}}, "template": {"metadata": {"labels": {"a": "%1$s"}},
                  "spec": {"containers": [{"name": "a", "image": "a"}], "volumes": [{"name": "a", "configMap": %3$s}]}}}}
                """.formatted(name, restarts, configMap));
    }

    Object deploymentAnnotation(String deployment, String name) {
        return kubernetes.require("GET", DEPLOYMENTS + "/" + deployment, "").map("metadata.annotations").get(name);
    }

    void registerMachine(String service, String address) {
        roster.registry().register(service, address,
                new InstanceRegistration(address, 8080, null, null, true, null, null,
                        null, null, null, null, null, null, null));
    }

    void publish(String item, String content) {
        var request = new PublishRequest(ConfigFormat.YAML, content, null);
        roster.configs().find(item).ifPresentOrElse(
                current -> roster.configs().publish(item, current.version(), request),
                () -> roster.configs().create(item, request));
    }

    List<Instance> instances(String service) {
        return roster.registry().find(service).map(ServiceInstances::instances).orElse(List.of());
    }

    List<Manifest> slices(String service) {
        return kubernetes.require("GET", SLICES + "?labelSelector=kubernetes.io/service-name=" + service, "")
                .items("items");
    }

    static List<String> readyAddresses(List<Manifest> slices) {
        return slices.stream().flatMap(slice -> slice.itemsIfAny("endpoints").stream())
                .filter(endpoint -> endpoint.get("conditions.ready").equals(true))
                .map(endpoint -> endpoint.text("addresses.0")).toList();
    }

    /** Returns an entry of the status ConfigMap, or "". */
    String status(String key) {
        return kubernetes.find("ConfigMap", NAME).map(map -> map.find("data." + key)).map(String::valueOf).orElse("");
    }

    ControllerReport report() {
        return roster.api().ask(ApiCall.get("/namespaces/default/controllers"), ControllerListing.class).controllers()
                .getFirst().report();
    }

    /** Returns every attempt of the controller to write to Kubernetes as resource/name, except for its Lease. */
    List<String> writes() throws IOException {
        return kubernetes.controllerRequests().stream()
                .filter(request -> !request.text("verb").matches("get|list|watch"))
                .map(request -> request.find("objectRef.resource") + "/" + request.find("objectRef.name"))
                .filter(write -> !write.startsWith("leases/")).toList();
    }

    long revision() {
        return roster.registry().list(PageRequest.first()).revision();
    }

    /** Waits until both sides have been quiet for a moment, and asserts that they stay so. */
    void assertNoWritesFor(Duration time) throws IOException, InterruptedException {
        eventually(() -> {
            List<Object> before = List.of(revision(), writes());
            Thread.sleep(Duration.ofSeconds(7));
            assertThat(List.of(revision(), writes())).isEqualTo(before);
        });
        long revision = revision();
        int writes = writes().size();
        Thread.sleep(time);
        assertThat(writes().stream().skip(writes)).as("writes to Kubernetes").isEmpty();
        assertThat(revision()).as("Roster's revision").isEqualTo(revision);
    }

    static long peakMebibytes(Process process) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM")).mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum() / 1024;
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(250)).ignoreExceptions()
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        try (kubernetes; server; var _ = roster) {
            replicas.values().forEach(Processes::kill);
        }
    }
}
