package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/**
 * A server whose certificate is from an authority that the JDK does not know, names {@code localhost} and not the address that it
 * listens on, who wants certificates of its callers, and has another certificate on the port for Actuator; and one with a key store in an SSL bundle, that has signed itself.
 */
@Tag("e2e")
class ServerTlsIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Pattern PORT = Pattern.compile("Jetty started on port (\\d+)");

    @TempDir
    private static Path folder;
    private static RosterProcess strict;
    private static SSLContext known;
    private static int managementPort;

    @TempDir
    private Path own;

    @BeforeAll
    static void startServer() throws Exception {
        Path files = certificates("first");
        for (String name : List.of("tls.crt", "tls.key")) {
            Files.copy(files.resolve(name), folder.resolve(name));
            Files.copy(files.resolve(name), folder.resolve("management-" + name));
        }
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            managementPort = free.getLocalPort();
        }
        known = trusting(files.resolve("ca.crt"), files);
        strict = RosterProcess.builder().build().start("server.ssl.certificate=" + folder.resolve("tls.crt"),
                "server.ssl.certificate-private-key=" + folder.resolve("tls.key"), "server.ssl.client-auth=need",
                "server.ssl.trust-certificate=" + files.resolve("ca.crt"), "management.server.port=" + managementPort,
                "management.server.ssl.certificate=" + folder.resolve("management-tls.crt"),
                "management.server.ssl.certificate-private-key=" + folder.resolve("management-tls.key"));
        awaitReady(strict);
    }

    @AfterAll
    static void endServer() {
        strict.close();
    }

    /** Those that the launcher makes for members serve here as well. */
    private static Path certificates(String name) throws IOException, InterruptedException {
        Path files = folder.resolve(name);
        run(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                Path.of("..", "bin", "lib", "MemberCertificates.java").toString(), files.toString(), "localhost"));
        return files;
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "output", "");
        Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
    }

    private static SSLContext trusting(Path authority, Path shown) {
        return SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate("file:" + shown.resolve("tls.crt"))
                        .withPrivateKey("file:" + shown.resolve("tls.key")),
                PemSslStoreDetails.forCertificate("file:" + authority))).createSslContext();
    }

    private static void awaitReady(RosterProcess server) {
        await("the first admin is there").atMost(PATIENCE)
                .until(() -> server.log().contains("Roster is ready") || !server.isRunning());
        assertThat(server.isRunning()).as(server.logTail()).isTrue();
    }

    private static URI secure(RosterProcess server) {
        return URI.create("https://localhost:" + server.address().getPort());
    }

    @Test
    void letsPeopleIntoItsConsole() throws Exception {
        try (ConsoleVisitor visitor = new ConsoleVisitor(secure(strict), known)) {
            HttpResponse<String> page = visitor.signIn("admin", strict.adminPassword());

            assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
            assertThat(page.uri()).hasPath("/console");
            assertThat(visitor.open("/console/users").body()).contains("admin");
        }
    }

    @Test
    @Tag("long")
    void takesUpAReplacedCertificateAndNothingThatDoesNotFit() throws Exception {
        int port = strict.address().getPort();
        X509Certificate before = shown(port);
        Path next = certificates("next");

        Files.copy(next.resolve("tls.key"), folder.resolve("tls.key"), StandardCopyOption.REPLACE_EXISTING);
        await("it has looked").atMost(PATIENCE)
                .until(() -> strict.log().contains("the private key is not that of CN=Roster member"));
        assertThat(strict.log())
                .containsPattern(" : The certificate in server.ssl cannot be loaded; the current one stays "
                        + "in use: the private key is not that of CN=Roster member, valid until \\S+\\R");
        assertThat(shown(port)).isEqualTo(before);

        Files.copy(next.resolve("tls.crt"), folder.resolve("tls.crt"), StandardCopyOption.REPLACE_EXISTING);
        known = trusting(next.resolve("ca.crt"), folder.resolve("first"));
        await("it has looked again").atMost(PATIENCE)
                .until(() -> strict.log().contains(", as server.ssl says"));
        assertThat(strict.log()).containsPattern(
                " : New connections get the certificate of CN=Roster member, valid until \\S+, as server.ssl says\\R");
        assertThat(shown(port)).isNotEqualTo(before);
        letsPeopleIntoItsConsole();
    }

    @Test
    @Tag("long")
    void takesUpAReplacedCertificateOfTheManagementPort() throws Exception {
        X509Certificate before = shown(managementPort);
        Path next = certificates("next-management");

        for (String name : List.of("tls.crt", "tls.key")) {
            Files.copy(next.resolve(name), folder.resolve("management-" + name), StandardCopyOption.REPLACE_EXISTING);
        }

        await("it has looked").atMost(PATIENCE).until(() -> !shown(managementPort).equals(before));
        assertThat(strict.log()).containsPattern(
                " : New connections get the certificate of CN=Roster member, valid until \\S+, as management.server.ssl says\\R");
    }

    /** Returns what new connections get, which need not be trusted. */
    private static X509Certificate shown(int port) throws Exception {
        SSLContext anybody = SSLContext.getInstance("TLS");
        anybody.init(null, new javax.net.ssl.TrustManager[]{new Credulous()}, null);
        try (SSLSocket socket = (SSLSocket) anybody.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    private static final class Credulous implements javax.net.ssl.X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    @Test
    @Tag("long")
    void isAskedByCommandsAndAConsoleElsewhereThatKnowItsCertificate() throws Exception {
        Path store = own.resolve("web.p12");
        Path certificate = own.resolve("web.crt");
        String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        run(List.of(keytool, "-genkeypair", "-alias", "web", "-keyalg", "RSA", "-dname", "CN=web", "-ext",
                "san=dns:localhost", "-keystore", store.toString(), "-storepass", "changeit"));
        run(List.of(keytool, "-exportcert", "-rfc", "-alias", "web", "-keystore", store.toString(), "-storepass",
                "changeit", "-file", certificate.toString()));
        try (RosterProcess server = RosterProcess.builder().build().start("server.ssl.bundle=web",
                "spring.ssl.bundle.jks.web.keystore.location=" + store,
                "spring.ssl.bundle.jks.web.keystore.password=changeit")) {
            awaitReady(server);
            String url = "--url=" + secure(server);
            String password = "--password-file=" + server.dataDirectory().resolve("admin-password");

            ServerCommand stranger = ServerCommand.run(own, "members", url, password);
            ServerCommand friend = ServerCommand.run(own, "members", url, password, "--ca-file=" + certificate);

            assertThat(stranger.exitCode()).isEqualTo(1);
            assertThat(stranger.output()).contains("no certificate that is trusted", "--ca-file=");
            assertThat(friend.exitCode()).as(friend.output()).isZero();
            assertThat(friend.output()).contains("member-1");
            SSLContext trusting = SslBundle
                    .of(new PemSslStoreBundle(null, PemSslStoreDetails.forCertificate("file:" + certificate)))
                    .createSslContext();
            try (ConsoleVisitor visitor = new ConsoleVisitor(secure(server), trusting)) {
                assertThat(visitor.signIn("admin", server.adminPassword()).uri()).hasPath("/console");
            }
            assertThat(signInElsewhere(server, List.of())).isEqualTo(503);
            assertThat(Files.readString(own.resolve("console"))).contains("no answer from the Roster server",
                    "unable to find valid certification path");
            assertThat(signInElsewhere(server, List.of("--roster.console.ssl-bundle=roster",
                    "--spring.ssl.bundle.pem.roster.truststore.certificate=file:" + certificate))).isEqualTo(200);
        }
    }

    /** Signs in at a console that is a process of its own; returns the status of the page that comes of it. */
    private int signInElsewhere(RosterProcess server, List<String> trust) throws Exception {
        Path output = own.resolve("console");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-Dloader.main=dev.roster.console.RosterConsole", "-cp", ServerCommand.jar(),
                "org.springframework.boot.loader.launch.PropertiesLauncher", "--server.port=0",
                "--roster.console.server-url=" + secure(server)));
        command.addAll(trust);
        Process console = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            await("the console has started").atMost(PATIENCE).until(() -> !console.isAlive()
                    || PORT.matcher(Files.readString(output)).find());
            Matcher port = PORT.matcher(Files.readString(output));
            assertThat(port.find()).as(Files.readString(output)).isTrue();
            try (ConsoleVisitor visitor = new ConsoleVisitor(URI.create("http://127.0.0.1:" + port.group(1)),
                    SSLContext.getDefault())) {
                return visitor.signIn("admin", server.adminPassword()).statusCode();
            }
        } finally {
            console.destroyForcibly().waitFor();
        }
    }
}
