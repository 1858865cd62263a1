package dev.roster.system.chart;

import static dev.roster.system.chart.ControllerBed.eventually;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.Instance;
import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/**
 * The controller with 100 MB of items in the chart's 256Mi, through renewals and silent connections. It trusts only the
 * leaf certificate, as with {@code service.tlsSecret}. The proxy shows the same one in place of the API server's. The
 * test prints how long both sides took to be equal again; the goal is 60 s.
 */
@Isolated
@Timeout(1800)
@Tag("long")
class ControllerRecoveryIT {
    private static final int ITEMS = 100;
    private static final String FILLER = "{\"panel\": \"<b>Größe €</b>\", \"x\": 12}\n".repeat(25_000);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private ControllerBed bed;
    private SilentProxy toKubernetes;
    private SilentProxy toRoster;
    private Process controller;
    private int round;

    @AfterEach
    void stop() throws IOException {
        try (var _ = bed; var _ = toKubernetes; var _ = toRoster) {
            System.out.println("Logs are in " + directory);
        }
    }

    @Test
    void isCurrentAgainAfterRenewalsAndSilence() throws Exception {
        install();
        start("a");
        awaitAllConfigMaps();
        changeAndAwait("the first sync");

        renewCertificates("second");
        bed.server.stop();
        startServer();
        renewTokens();
        changeAndAwait("a renewal of certificates and tokens");

        toKubernetes.silenceWatches();
        toRoster.silenceAll();
        changeAndAwait("the watches went silent");
        assertThat(contentOf(directory.resolve("a.log").toFile())).doesNotContain("no longer the leader")
                .contains("Cannot watch EndpointSlices in infra: no complete response");

        toKubernetes.silenceAll();
        toRoster.silenceAll();
        changeAndAwait("all connections went silent");
        assertPeakMemory();

        controller.destroy();
        controller.onExit().join();
        start("b");
        changeAndAwait("a restart");
        assertPeakMemory();
        assertThat(bed.writes()).filteredOn(write -> write.matches("configmaps/dashboard-[0-8]?\\d")).as("once each")
                .doesNotHaveDuplicates();
    }

    private void install() throws Exception {
        bed = new ControllerBed(KubernetesVersion.NEWEST, directory, "-Xmx2g");
        toKubernetes = new SilentProxy(bed.kubernetes.port());
        toRoster = new SilentProxy(bed.server.address().getPort());
        String both = certificates("first") + certificates("second");
        renewCertificates("first");
        startServer();
        var builder = RosterClient.builder().address("https://127.0.0.1:" + bed.server.address().getPort())
                .sslContext(SslBundle.of(new PemSslStoreBundle(null, PemSslStoreDetails.forCertificate(both)))
                        .createSslContext())
                .requestTimeout(Duration.ofMinutes(1));
        try (var admin = builder.credentials(Credentials.user("admin", bed.server.adminPassword())).build()) {
            builder.credentials(
                    Credentials
                            .token(admin.security().issueToken(new TokenRequest("test", Role.ADMIN, null)).secret()));
        }
        bed.install("{services: [billing], configMaps: ['dashboard-*']}", builder.build());
        bed.export("web", List.of("10.244.1.100"));
        bed.registerMachine("billing", "10.244.2.0");
        for (int n = 0; n < ITEMS; n++) {
            bed.roster().configs().create("dashboard-" + n, item());
        }
    }

    private PublishRequest item() {
        return new PublishRequest(ConfigFormat.TEXT, round + FILLER, null);
    }

    private String certificates(String name) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                Path.of("..", "bin", "lib", "MemberCertificates.java").toString(), directory.resolve(name).toString(),
                "127.0.0.1").redirectErrorStream(true).redirectOutput(directory.resolve(name + ".log").toFile())
                .start();
        assertThat(process.waitFor()).isZero();
        return Files.readString(directory.resolve(name).resolve("tls.crt"));
    }

    private void renewCertificates(String name) throws IOException {
        for (String file : List.of("tls.crt", "tls.key")) {
            Files.copy(directory.resolve(name).resolve(file), directory.resolve(file), REPLACE_EXISTING);
        }
        toKubernetes.terminateTls(SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate("file:" + directory.resolve("tls.crt"))
                        .withPrivateKey("file:" + directory.resolve("tls.key")),
                PemSslStoreDetails.forCertificate("file:" + bed.kubernetes.certificate()))).createSslContext());
    }

    /** Deleting the application and the service account revokes their tokens. */
    private void renewTokens() throws IOException {
        bed.roster().api().tell(ApiCall.delete("/namespaces/default/applications/kubernetes-controller")
                .query("confirm", "kubernetes-controller"));
        Manifest account = bed.serviceAccount();
        bed.delete(account);
        bed.create(account);
        bed.issueTokens();
    }

    private void startServer() {
        long before = starts();
        bed.server.start("server.ssl.certificate=" + directory.resolve("tls.crt"),
                "server.ssl.certificate-private-key=" + directory.resolve("tls.key"));
        await().atMost(TestBed.PATIENCE).until(() -> starts() > before);
    }

    private long starts() {
        return Files.exists(bed.server.logFile())
                ? bed.server.log().lines().filter(line -> line.contains("Roster is ready")).count()
                : 0;
    }

    private void start(String replica) throws IOException {
        controller = bed.start(replica, Map.of("roster",
                Map.of("addresses", List.of(toRoster.address()), "tokenFile", "roster-token", "caFile", "tls.crt"),
                "kubernetes", Map.of("addresses", List.of(toKubernetes.address()), "tokenFile", "kubernetes-token",
                        "caFile", "tls.crt")));
    }

    private void awaitAllConfigMaps() {
        long start = System.nanoTime();
        for (int n = 0; n < ITEMS; n++) {
            String name = "dashboard-" + n;
            // It may be the last one that is written.
            whileItRuns(Duration.ofMinutes(10), () -> assertThat(hasCurrentContent(name)).as(name).isTrue());
        }
        System.out.printf("Wrote %d ConfigMaps in %.0f s%n", ITEMS, (System.nanoTime() - start) / 1e9);
    }

    private boolean hasCurrentContent(String name) {
        return bed.kubernetes.find("ConfigMap", name)
                .filter(map -> item().content().equals(map.map("data").get(name))).isPresent();
    }

    /** Changes an endpoint, an instance and an item, and deletes a ConfigMap. */
    private void changeAndAwait(String event) {
        long start = System.nanoTime();
        round++;
        bed.setEndpoints("web", List.of("10.244.1." + round));
        bed.registerMachine("billing", "10.244.2." + round);
        bed.roster().registry().deregister("billing", "10.244.2." + (round - 1));
        for (String name : List.of("dashboard-98", "dashboard-99")) {
            bed.roster().configs().publish(name, round, item());
        }
        bed.kubernetes.require("DELETE", ControlPlane.NAMESPACE + "/configmaps/dashboard-98", "");
        whileItRuns(Duration.ofMinutes(2), () -> {
            assertThat(bed.instances("web")).extracting(Instance::host).containsExactly("10.244.1." + round);
            assertThat(ControllerBed.readyAddresses(bed.slices("billing"))).containsExactly("10.244.2." + round);
            assertThat(List.of("dashboard-98", "dashboard-99")).allMatch(this::hasCurrentContent);
        });
        System.out.printf("Current %.1f s after %s%n", (System.nanoTime() - start) / 1e9, event);
        eventually(() -> assertThat(bed.status("problems")).isEmpty());
    }

    private void whileItRuns(Duration patience, ThrowingRunnable assertion) {
        await().atMost(patience).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(500))
                .failFast("the controller has ended", () -> !controller.isAlive()).untilAsserted(assertion);
    }

    private void assertPeakMemory() throws IOException {
        long peak = ControllerBed.peakMebibytes(controller);
        System.out.println("Peak RSS " + peak + " MiB");
        assertThat(peak).isLessThan(ControllerBed.MEMORY_MIB);
    }
}
