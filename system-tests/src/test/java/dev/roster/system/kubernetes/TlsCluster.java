package dev.roster.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Members that are set up for Kubernetes as docs/migrating/etcd.md says. Its only credential for etcd is a client
 * certificate, and {@code RosterCluster} does not speak TLS.
 */
final class TlsCluster implements AutoCloseable {
    private static final String CLIENT = "kube-apiserver-etcd-client";

    private final List<RosterProcess> members = new ArrayList<>();
    private final List<String> endpoints = new ArrayList<>();
    private final Path certificates;
    private final HttpsClient https;

    TlsCluster(Path certificates) {
        this.certificates = certificates;
        this.https = new HttpsClient(certificates.resolve("server/ca.crt"));
    }

    /** Writes {@code ca.crt}, {@code tls.crt} and {@code tls.key} into the subfolders {@code server} and {@code client}. */
    static void createCertificates(Path folder) throws IOException, InterruptedException {
        for (var side : Map.of("server", "127.0.0.1", "client", CLIENT).entrySet()) {
            Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "../bin/lib/MemberCertificates.java", folder.resolve(side.getKey()).toString(), side.getValue())
                    .redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
        }
    }

    void start(int size, Supplier<RosterProcessBuilder> settings) {
        List<RosterProcessBuilder> builders = Stream.generate(settings).limit(size).toList();
        for (RosterProcessBuilder builder : builders) {
            int port = FreePorts.next();
            endpoints.add("https://127.0.0.1:" + port);
            members.add(builder.property("roster.cluster.member", "m" + members.size())
                    .property("roster.protocol.enabled", "etcd")
                    .property("roster.protocol.etcd.port", Integer.toString(port))
                    .property("server.ssl.certificate", certificates + "/server/tls.crt")
                    .property("server.ssl.certificate-private-key", certificates + "/server/tls.key")
                    .property("server.ssl.trust-certificate", certificates + "/client/ca.crt")
                    .property("server.ssl.client-auth", "want")
                    .property("roster.security.certificate.applications", CLIENT + "=default:kubernetes").build());
        }
        String addresses = IntStream.range(0, size)
                .mapToObj(i -> "m" + i + "=127.0.0.1:" + members.get(i).clusterPort()).collect(Collectors.joining(","));
        builders.forEach(builder -> builder.property("roster.cluster.members", addresses));
        restartAll();
        HttpsClient.eventually("Kubernetes has its rights", () -> {
            asAdmin(first(), "PUT", "/api/v1/namespaces/default/applications/kubernetes", "{}");
            asAdmin(first(), "PUT", "/api/v1/namespaces/default/grants/application:default:kubernetes", """
                    {"grants": [{"role": "editor", "kind": "kv"}]}""");
        });
    }

    RosterProcess first() {
        return members.getFirst();
    }

    /** Returns the URLs of the ports for etcd, separated by commas. */
    String endpoints() {
        return String.join(",", endpoints);
    }

    void killLeader() {
        String leader = JsonMapper.shared().readTree(asAdmin(first(), "GET", "/api/v1/cluster", "")).required("leader")
                .asString();
        members.get(Integer.parseInt(leader.substring(1))).kill();
    }

    /** Kills the members that run, and starts all. */
    void restartAll() {
        members.forEach(RosterProcess::kill);
        members.forEach(RosterProcess::start);
        for (RosterProcess member : members) {
            HttpsClient.eventually("a member is ready", () -> {
                if (member.isRunning()) {
                    https.send("GET", url(member) + "/actuator/health/readiness", "");
                }
            });
            assertThat(member.isRunning()).as(member.logTail()).isTrue();
        }
    }

    /** Returns the series of a metric from all members that run. */
    List<String> series(String name) {
        return members.stream().filter(RosterProcess::isRunning)
                .flatMap(member -> asAdmin(member, "GET", "/actuator/prometheus", "").lines())
                .filter(line -> line.startsWith(name)).toList();
    }

    private String asAdmin(RosterProcess member, String method, String path, String json) {
        String password = members.stream().filter(one -> Files.exists(one.dataDirectory().resolve("admin-password")))
                .findFirst().orElseThrow().adminPassword();
        return https.send(method, url(member) + path, json, "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8)));
    }

    private static String url(RosterProcess member) {
        return "https://127.0.0.1:" + member.address().getPort();
    }

    @Override
    public void close() {
        https.close();
        members.forEach(RosterProcess::close);
    }
}
