package dev.roster.server.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that asks callers for certificates, and takes some for applications. */
class CertificateAccessTest {
    private static final TestAuthority AUTHORITY = new TestAuthority();
    private static final String INSTANCE = "/api/v1/namespaces/shop/services/orders/instances/a";

    @TempDir
    private static Path directory;
    private static ProviderServer server;

    @BeforeAll
    static void start() throws Exception {
        Path ca = Files.writeString(directory.resolve("ca.crt"), AUTHORITY.pem());
        Path certificate = directory.resolve("server.crt");
        Path key = directory.resolve("server.key");
        TestAuthority.Identity own = AUTHORITY.issue("CN=roster", new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
        own.write(certificate, key);
        server = new ProviderServer(directory.resolve("data"), 0, AUTHORITY.context(own),
                "--server.ssl.certificate=" + certificate, "--server.ssl.certificate-private-key=" + key,
                "--server.ssl.client-auth=want", "--server.ssl.trust-certificate=" + ca,
                "--roster.security.certificate.applications=orders.example.org=shop:orders,"
                        + "spiffe://example.org/shop/*=shop:*",
                "--roster.security.certificate.secret-namespaces=shop", "--roster.http.trusted-proxies=127.0.0.1");
        for (String application : new String[]{"orders", "billing"}) {
            assertThat(server.put("/api/v1/namespaces/shop/applications/" + application, server.admin(), "{}")
                    .statusCode()).isBetween(200, 201);
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<String> send(TestAuthority.Identity shown, String method, String path, String body)
            throws Exception {
        try (HttpClient client = HttpClient.newBuilder().sslContext(AUTHORITY.context(shown)).build()) {
            return client.send(HttpRequest.newBuilder(URI.create(server.root() + path))
                    .header("Content-Type", "application/json").method(method, BodyPublishers.ofString(body)).build(),
                    BodyHandlers.ofString());
        }
    }

    private static HttpResponse<String> identity(TestAuthority.Identity shown) throws Exception {
        return send(shown, "GET", "/api/v1/identity", "");
    }

    @Test
    void knowsApplicationsByTheNamesInTheirCertificate() throws Exception {
        TestAuthority.Identity orders = AUTHORITY.issue("CN=anything",
                new GeneralName(GeneralName.dNSName, "orders.example.org"));

        assertThat(identity(orders).body()).contains("\"name\":\"shop:orders\"");
        assertThat(identity(AUTHORITY.issue("CN=orders.example.org,O=Example")).body()).contains("shop:orders");
        assertThat(identity(AUTHORITY.issue("CN=x", new GeneralName(GeneralName.uniformResourceIdentifier,
                "spiffe://example.org/shop/billing"))).body()).contains("shop:billing");
        assertThat(send(orders, "PUT", INSTANCE, "{\"host\":\"10.0.0.1\",\"port\":8080}").statusCode())
                .isBetween(200, 201);
    }

    @Test
    void takesOthersForNobody() throws Exception {
        TestAuthority.Identity other = AUTHORITY.issue("CN=orders.example.org",
                new GeneralName(GeneralName.dNSName, "wiki.example.org"));

        assertThat(identity(other).statusCode()).isEqualTo(401);
        assertThat(send(other, "GET", "/actuator/health", "").statusCode()).isEqualTo(200);
        assertThat(identity(AUTHORITY.issue("CN=x", new GeneralName(GeneralName.uniformResourceIdentifier,
                "spiffe://example.org/shop/unknown"))).statusCode()).as("is no application").isEqualTo(401);
    }

    @Test
    void answersProbesAndProxiesWhoseHostTheCertificateDoesNotName() throws Exception {
        assertThat(exchange("GET /actuator/health/liveness HTTP/1.1\r\nHost: 10.244.0.7:7400\r\n"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void auditsTheClientOfATrustedProxy() throws Exception {
        assertThat(exchange("DELETE /api/v1/users/missing HTTP/1.1\r\nHost: roster.example.org\r\nAuthorization: "
                + server.admin() + "\r\nX-Forwarded-For: 192.0.2.66, 192.0.2.1\r\n")).startsWith("HTTP/1.1 404");

        await().untilAsserted(() -> assertThat(server.get("/api/v1/audit", server.admin()).body())
                .contains("\"192.0.2.1\"").doesNotContain("192.0.2.66"));
    }

    /** The JDK's client does not let a caller choose {@code Host}. */
    private static String exchange(String head) throws Exception {
        try (Socket socket = AUTHORITY.context(AUTHORITY.issue("CN=proxy")).getSocketFactory().createSocket("127.0.0.1",
                URI.create(server.root() + "/").getPort())) {
            socket.getOutputStream().write((head + "Connection: close\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void prefersWhatTheRequestSays() {
        assertThat(server.get("/api/v1/identity", server.admin()).body()).contains("\"name\":\"admin\"");
    }
}
