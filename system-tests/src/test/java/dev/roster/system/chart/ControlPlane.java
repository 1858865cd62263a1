package dev.roster.system.chart;

import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
import dev.roster.system.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import tools.jackson.databind.json.JsonMapper;

/**
 * A real API server of Kubernetes with its etcd, on loopback, whose namespace {@code infra} admits only pods of the standard 'restricted'.
 * {@code bin/install-tools long} installs the programs: Helm 3 with the oldest Kubernetes, and Helm 4 with the newest.
 */
final class ControlPlane implements AutoCloseable {

    /** The path of the namespace in the core API. */
    static final String NAMESPACE = "/api/v1/namespaces/infra";

    private final List<Process> processes = new ArrayList<>();
    private final String token = UUID.randomUUID().toString();
    private final Path directory;
    private final Path programs;
    private final String url = "https://127.0.0.1:" + freePort();
    private final String etcd = "http://127.0.0.1:" + freePort();
    private final HttpClient client;
    private Process apiServer;

    ControlPlane(KubernetesVersion version, Path directory) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        this.programs = programsOf(version);
        try {
            startEtcd();
            startApiServer();
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(file("apiserver.key")));
            client = HttpClient.newBuilder().sslContext(SslBundle.of(new PemSslStoreBundle(null,
                    PemSslStoreDetails.forCertificate(Files.readString(file("apiserver.crt"))))).createSslContext())
                    .build();
            awaitReady();
            require("POST", "/api/v1/namespaces", """
                    {"metadata": {"name": "infra", "labels": {"pod-security.kubernetes.io/enforce": "restricted"}}}""");
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Skips the test if they are missing, except in CI, where it fails. */
    private static Path programsOf(KubernetesVersion version) {
        String folder = "kubernetes-" + version.number;
        Tools.requireFromConda(folder, "helm");
        return Tools.requireFromConda(folder, "kube-apiserver").getParent();
    }

    int port() {
        return URI.create(url).getPort();
    }

    Path certificate() {
        return file("apiserver.crt");
    }

    void killApiServer() {
        Processes.kill(apiServer);
    }

    /** Starts it again. It has no history then, so watches that resume at an earlier version are expired. */
    void restartApiServer() throws IOException {
        startApiServer();
        awaitReady();
    }

    /** Returns the audit log of the requests of the service account {@code demo-roster-controller}. */
    List<Manifest> controllerRequests() throws IOException {
        return Files.readAllLines(file("audit.log")).stream().filter(line -> line.endsWith("}}"))
                .map(line -> new Manifest(JsonMapper.shared().readValue(line, Map.class))).toList();
    }

    private void awaitReady() {
        await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1)).ignoreExceptions()
                .until(() -> call("GET", "/readyz", "").statusCode() == 200);
    }

    private void startEtcd() throws IOException {
        start(Tools.require("etcd"), "--data-dir=" + file("etcd"), "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd, "--listen-peer-urls=http://127.0.0.1:" + freePort());
    }

    private void startApiServer() throws IOException {
        Files.writeString(file("audit.yaml"), """
                apiVersion: audit.k8s.io/v1
                kind: Policy
                omitStages: [RequestReceived, ResponseStarted]
                rules: [{level: Metadata, users: ["system:serviceaccount:infra:demo-roster-controller"]}]
                """);
        Files.writeString(file("tokens"), token + ",test,test,system:masters\n");
        Files.writeString(file("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: test
                clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
                users: [{name: test, user: {token: "%s"}}]
                contexts: [{name: test, context: {cluster: test, user: test, namespace: infra}}]
                """.formatted(url, file("apiserver.crt"), token));
        // It makes a key for TLS before it reads the one for service accounts.
        start(programs.resolve("kube-apiserver"), "--etcd-servers=" + etcd, "--cert-dir=" + directory,
                "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
                "--secure-port=" + port(), "--token-auth-file=" + file("tokens"),
                "--authorization-mode=RBAC", "--service-cluster-ip-range=10.0.0.0/16",
                "--audit-policy-file=" + file("audit.yaml"), "--audit-log-path=" + file("audit.log"),
                "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                "--service-account-key-file=" + file("apiserver.key"),
                "--service-account-signing-key-file=" + file("apiserver.key"));
        apiServer = processes.getLast();
    }

    /** Starts those that create pods, the endpoints of Services, and the config map with the cluster's CA. */
    void startControllers() throws IOException {
        start(programs.resolve("kube-controller-manager"), "--kubeconfig=" + file("kubeconfig"), "--secure-port=0",
                "--leader-elect=false", "--root-ca-file=" + file("apiserver.crt"),
                "--service-account-private-key-file=" + file("apiserver.key"),
                "--controllers=statefulset,job,garbagecollector,serviceaccount,serviceaccount-token,"
                        + "deployment,replicaset,endpoint,endpointslice,root-ca-cert-publisher");
    }

    private void start(Path program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        processes.add(new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(file(program.getFileName() + ".log").toFile()).start());
    }

    /**
     * Runs Helm against this cluster.
     *
     * @return what it said
     * @throws IllegalStateException with that, if it fails
     */
    String helm(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(programs.resolve("helm").toString(), "--kubeconfig=" + file("kubeconfig")));
        command.addAll(List.of(arguments));
        return run(new ProcessBuilder(command));
    }

    /** Runs lines of a shell as {@link #helm} does, with this cluster's {@code helm} and the newest {@code kubectl}. */
    String shell(String script) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script);
        shell.environment().putAll(Map.of("KUBECONFIG", file("kubeconfig").toString(),
                "KUBECACHEDIR", file("kube-cache").toString(),
                "PATH", programs + ":" + programsOf(KubernetesVersion.NEWEST) + ":" + System.getenv("PATH")));
        return run(shell);
    }

    private String run(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.redirectErrorStream(true).redirectOutput(file("command.log").toFile()).start();
        processes.add(process);
        int code = process.waitFor();
        String said = Files.readString(file("command.log"));
        if (code != 0) {
            throw new IllegalStateException(String.join(" ", command.command()) + ": " + said);
        }
        return said;
    }

    HttpResponse<String> call(String method, String path, String json) {
        try {
            return client.send(HttpRequest.newBuilder(URI.create(url + path)).header("Authorization", "Bearer " + token)
                    .header("Accept", "application/json")
                    .header("Content-Type",
                            method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                    .timeout(Duration.ofMinutes(1))
                    .method(method, json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json)).build(),
                    BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Makes a request that has to succeed. */
    Manifest require(String method, String path, String json) {
        HttpResponse<String> response = call(method, path, json);
        if (response.statusCode() / 100 != 2) {
            throw new AssertionError(method + " " + path + ": " + response.body());
        }
        return new Manifest(JsonMapper.shared().readValue(response.body(), Map.class));
    }

    /** Returns an object of the core API in the namespace, such as a Secret or a Pod. */
    Optional<Manifest> find(String kind, String name) {
        return Optional.of(call("GET", NAMESPACE + "/" + kind.toLowerCase(Locale.ROOT) + "s/" + name, ""))
                .filter(response -> response.statusCode() == 200)
                .map(response -> new Manifest(JsonMapper.shared().readValue(response.body(), Map.class)));
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private static int freePort() {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        processes.reversed().forEach(Processes::kill);
    }
}
