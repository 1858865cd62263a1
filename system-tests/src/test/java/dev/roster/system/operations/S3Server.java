package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.JavaProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/**
 * S3Proxy on this machine, which checks signatures. It has the bucket {@code backups}, whose objects are files that a test may look
 * at and damage. Its certificate has signed itself, and is for {@code backups.localhost} only.
 */
final class S3Server implements AutoCloseable {
    static final String ACCESS_KEY = "roster";
    static final String SECRET_KEY = "not/so+secret";

    private static final String PASSWORD = "password";

    private final Path folder;
    private final int plainPort;
    private final int tlsPort;
    private JavaProcess process;

    S3Server(Path folder) throws Exception {
        this.folder = folder;
        Files.createDirectories(bucket());
        try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket tls = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            plainPort = plain.getLocalPort();
            tlsPort = tls.getLocalPort();
        }
        Files.writeString(folder.resolve("s3proxy.conf"), """
                s3proxy.endpoint=http://127.0.0.1:%d
                s3proxy.secure-endpoint=https://127.0.0.1:%d
                s3proxy.keystore-path=%s
                s3proxy.keystore-password=%s
                s3proxy.virtual-host=localhost
                s3proxy.authorization=aws-v4
                s3proxy.identity=%s
                s3proxy.credential=%s
                # It has no sessions, but their token is part of the signature.
                s3proxy.ignore-unknown-headers=true
                jclouds.provider=filesystem
                jclouds.filesystem.basedir=%s
                """.formatted(plainPort, tlsPort, makeCertificate(), PASSWORD, ACCESS_KEY, SECRET_KEY,
                bucket().getParent()));
        Files.writeString(hostsFile(),
                "127.0.0.1 localhost backups.localhost " + InetAddress.getLocalHost().getHostName() + "\n");
        start();
    }

    private Path makeCertificate() throws Exception {
        Path store = folder.resolve("keys.p12");
        Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair", "-alias", "s3", "-dname", "CN=s3", "-keyalg", "EC", "-ext", "san=dns:backups.localhost",
                "-keystore", store.toString(), "-storepass", PASSWORD).redirectErrorStream(true).start();
        String said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(keytool.waitFor()).as(said).isZero();
        byte[] certificate = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()).getCertificate("s3")
                .getEncoded();
        Files.writeString(caFile(),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate)
                        + "\n-----END CERTIFICATE-----\n");
        return store;
    }

    /** Does not wait until it answers. */
    void start() throws IOException {
        process = JavaProcess.start(Runtime.version().feature(), folder, List.of("-cp",
                Files.readString(Path.of("s3proxy/target/class-path")), "org.gaul.s3proxy.Main", "--properties",
                "s3proxy.conf"));
    }

    void awaitReady() {
        await("S3Proxy listens").atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(process.output()).containsPattern("Started Server@"));
    }

    Path bucket() {
        return folder.resolve("objects/backups");
    }

    Path caFile() {
        return folder.resolve("ca.crt");
    }

    /** For {@code jdk.net.hosts.file}: few machines resolve the name of the bucket. */
    Path hostsFile() {
        return folder.resolve("hosts");
    }

    String plainEndpoint() {
        return "http://localhost:" + plainPort;
    }

    String tlsEndpoint() {
        return "https://localhost:" + tlsPort;
    }

    void stop() {
        process.close();
    }

    @Override
    public void close() {
        stop();
    }
}
