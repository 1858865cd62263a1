package dev.roster.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.server.trust.MasterKeys;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Three members that are well, but not far from trouble: their certificate ends in 15 days, their store takes 100 MB, and the disk of
 * the first has little more than 1 GiB, where one can be mounted.
 */
final class WatchedCluster implements AutoCloseable {
    static final Duration VALID = Duration.ofDays(15);
    static final int MOST_THAT_END_TOGETHER = 20;

    private static final String STORE_PASSWORD = "changeit";

    private final Path directory;
    private final Path disk;
    private final boolean mounted;
    private final int consulPort = FreePorts.next();
    private final List<RosterProcessBuilder> settings = new ArrayList<>();
    private final RosterCluster cluster;

    WatchedCluster(Path directory, Neighbours neighbours)
            throws IOException, InterruptedException, GeneralSecurityException {
        this.directory = directory;
        makeCertificate();
        disk = Files.createDirectory(directory.resolve("disk"));
        mounted = run("mount", "-t", "tmpfs", "-o", "size=1200m", "tmpfs", disk.toString());
        String masterKey = MasterKeys.random(new SecureRandom());
        try {
            cluster = RosterCluster.start(3, member -> {
                member.property("roster.secrets.master-key", masterKey).property("roster.store.max-size", "100MB")
                        .property("roster.cluster.tls.certificate", directory.resolve("tls.crt").toString())
                        .property("roster.cluster.tls.ca", directory.resolve("tls.crt").toString())
                        .property("roster.cluster.tls.private-key", directory.resolve("tls.key").toString())
                        .property("roster.cluster.election-timeout", "3s")
                        .property("roster.lease.hold-back.minimum", Integer.toString(MOST_THAT_END_TOGETHER));
                neighbours.introduceTo(member);
                if (settings.isEmpty()) {
                    member.dataDirectory(disk.resolve("data")).property("roster.protocol.enabled", "consul")
                            .property("roster.protocol.consul.port", Integer.toString(consulPort));
                }
                settings.add(member);
            });
        } catch (RuntimeException e) {
            unmount();
            throw e;
        }
    }

    /** Tells whether a program ended well. */
    static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start().waitFor() == 0;
    }

    private void makeCertificate() throws IOException, InterruptedException, GeneralSecurityException {
        Path file = directory.resolve("member.p12");
        assertThat(run(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair", "-alias",
                "member",
                "-keyalg", "EC", "-dname", "CN=member", "-ext", "san=ip:127.0.0.1", "-ext", "eku=serverAuth,clientAuth",
                "-validity", Long.toString(VALID.toDays()), "-keystore", file.toString(), "-storepass", STORE_PASSWORD))
                .isTrue();
        KeyStore store = KeyStore.getInstance(file.toFile(), STORE_PASSWORD.toCharArray());
        writePem("tls.crt", "CERTIFICATE", store.getCertificate("member").getEncoded());
        writePem("tls.key", "PRIVATE KEY", store.getKey("member", STORE_PASSWORD.toCharArray()).getEncoded());
    }

    private void writePem(String name, String kind, byte[] bytes) throws IOException {
        Files.writeString(directory.resolve(name), "-----BEGIN %s-----\n%s\n-----END %1$s-----\n".formatted(kind,
                Base64.getMimeEncoder().encodeToString(bytes)));
    }

    List<RosterProcess> members() {
        return cluster.members();
    }

    /** Returns what a member starts with the next time. */
    RosterProcessBuilder settingsOf(RosterProcess member) {
        return settings.get(members().indexOf(member));
    }

    /** Returns where the first member speaks Consul's protocol. */
    URI consul() {
        return URI.create("http://127.0.0.1:" + consulPort);
    }

    /** Tells whether the first member has a disk of its own. */
    boolean hasSmallDisk() {
        return mounted;
    }

    /** Returns a new token of the admin. That of an editor may read secrets. */
    String token(Role role, Duration valid) {
        try (RosterClient admin = RosterClient.builder().addresses(cluster.addresses())
                .requestTimeout(Duration.ofSeconds(30))
                .credentials(Credentials.user("admin", cluster.adminPassword())).build()) {
            return admin.security().issueToken(
                    new TokenRequest("test", role, valid, null, role == Role.EDITOR ? List.of("default") : null, null))
                    .secret();
        }
    }

    /** Makes the first member the leader. */
    void leadByFirst(Calls admin) {
        RosterProcess first = members().getFirst();
        await("m1 leads").atMost(Prometheus.PATIENCE).until(() -> {
            admin.send(first.address(), "PUT", "/api/v1/cluster/leader", "{\"id\": \"m1\"}");
            return cluster.awaitLeader().equals(first);
        });
    }

    String logTails() {
        return cluster.logTails();
    }

    @Override
    public void close() {
        cluster.close();
        unmount();
    }

    private void unmount() {
        try {
            if (mounted) {
                run("umount", "-l", disk.toString());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
