package dev.roster.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Processes;
import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/** The API server and the controller manager, on loopback. There are no nodes, so pods are created and never run. */
final class Kubernetes implements AutoCloseable {
    private final List<Process> processes = new ArrayList<>();
    private final String token = UUID.randomUUID().toString();
    private final int port = FreePorts.next();
    private final Path certificates;
    private final Path folder;
    private final HttpsClient https;

    /** Takes the certificates of {@link TlsCluster}, and a folder for files and logs. */
    Kubernetes(Path certificates, Path folder) {
        this.certificates = certificates;
        this.folder = folder;
        this.https = new HttpsClient(certificates.resolve("server/ca.crt"));
    }

    void startApiServer(String endpoints) throws IOException {
        Path tokens = Files.writeString(folder.resolve("tokens"), token + ",test,test,system:masters\n");
        Path certificate = certificates.resolve("server/tls.crt");
        Path key = certificates.resolve("server/tls.key");
        Process server = start("kube-apiserver", "--etcd-servers=" + endpoints,
                "--etcd-cafile=" + certificates.resolve("server/ca.crt"),
                "--etcd-certfile=" + certificates.resolve("client/tls.crt"),
                "--etcd-keyfile=" + certificates.resolve("client/tls.key"),
                "--etcd-compaction-interval=20s", "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
                "--secure-port=" + port,
                "--endpoint-reconciler-type=none", "--tls-cert-file=" + certificate, "--tls-private-key-file=" + key,
                "--token-auth-file=" + tokens, "--authorization-mode=RBAC", "--service-cluster-ip-range=10.0.0.0/24",
                "--service-account-issuer=https://127.0.0.1:" + port, "--service-account-key-file=" + certificate,
                "--service-account-signing-key-file=" + key);
        HttpsClient.eventually("the API server is ready; its log is in " + folder, () -> {
            if (server.isAlive()) {
                send("GET", "/readyz", "");
            }
        });
        assertRunning();
    }

    /** Its lease outlasts the test's outages: it exits when it loses that, and no kubelet restarts it here. */
    void startControllerManager() throws IOException {
        Path config = Files.writeString(folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: test
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: "%s"}}]
                users: [{name: test, user: {token: "%s"}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                """.formatted(port, certificates.resolve("server/ca.crt"), token));
        start("kube-controller-manager", "--kubeconfig=" + config, "--secure-port=0",
                "--leader-elect-lease-duration=6m",
                "--leader-elect-renew-deadline=5m", "--flex-volume-plugin-dir=" + folder.resolve("plugins"));
    }

    private Process start(String program, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Tools.requireFromConda(program).toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve(program + ".log").toFile()));
        builder.command().addAll(List.of(arguments));
        // Neither a proxy nor the cluster that the test itself may run in.
        builder.environment().clear();
        processes.add(builder.start());
        return processes.getLast();
    }

    /** Sends a request that has to succeed. Objects come back without their content. */
    String send(String method, String path, String json) {
        return send(method, path, json, "PartialObjectMetadata");
    }

    private String send(String method, String path, String json, String form) {
        return https.send(method, "https://127.0.0.1:" + port + path, json, "Authorization", "Bearer " + token,
                "Accept",
                "application/json;as=" + form + ";g=meta.k8s.io;v=v1");
    }

    /** Lists the names of objects. */
    List<String> names(String path) {
        return JsonMapper.shared().readTree(send("GET", path, "", "PartialObjectMetadataList")).required("items")
                .valueStream()
                .map(item -> item.requiredAt("/metadata/name").asString()).toList();
    }

    void assertRunning() {
        assertThat(processes).as("the programs whose logs are in " + folder).allMatch(Process::isAlive);
    }

    void kill() {
        processes.reversed().forEach(Processes::kill);
        processes.clear();
    }

    @Override
    public void close() {
        https.close();
        kill();
    }
}
