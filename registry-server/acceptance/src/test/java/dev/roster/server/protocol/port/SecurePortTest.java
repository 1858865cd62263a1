package dev.roster.server.protocol.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.identity.TestAuthority;
import dev.roster.server.identity.TestAuthority.Identity;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.trust.ServerCertificate;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.bouncycastle.asn1.x509.GeneralName;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerSslBundle;

/** The port speaks the TLS of a web server that insists on certificates of clients. */
@Timeout(60)
class SecurePortTest {

    private final TestAuthority authority = new TestAuthority();
    private final Identity client = authority.issue("CN=orders");
    private final ServerCertificate certificate = new ServerCertificate("server.ssl", "clients");

    @AutoClose
    private final PortFixture port = new PortFixture(certificate::newEngine);

    @TempDir
    private Path folder;

    @BeforeEach
    void giveTheWebServerACertificate() throws Exception {
        replaceCertificate();
        Ssl ssl = new Ssl();
        ssl.setCertificate(folder.resolve("server.crt").toString());
        ssl.setCertificatePrivateKey(folder.resolve("server.key").toString());
        ssl.setTrustCertificate(Files.writeString(folder.resolve("ca.crt"), authority.pem()).toString());
        certificate.read(ssl, null);
        SslStoreBundle stores = WebServerSslBundle.get(ssl).getStores();
        SslContextFactory.Server tls = new SslContextFactory.Server();
        tls.setKeyStore(stores.getKeyStore());
        tls.setTrustStore(stores.getTrustStore());
        tls.setNeedClientAuth(true);
        tls.start();
        Server jetty = new Server();
        jetty.addConnector(new ServerConnector(jetty, tls));
        certificate.keep(jetty);
    }

    @Test
    void servesGrpcOnlyToThoseWhomTheWebServerTakes() throws Exception {
        client.write(folder.resolve("client.crt"), folder.resolve("client.key"));
        var tls = TlsChannelCredentials.newBuilder().trustManager(folder.resolve("ca.crt").toFile());
        ManagedChannel stranger = port.channel(tls.build());
        ManagedChannel known = port.channel(
                tls.keyManager(folder.resolve("client.crt").toFile(), folder.resolve("client.key").toFile()).build());

        assertThat(PortFixture.call(known, PortFixture.ECHO, 100_000).get()).hasSize(100_000);
        for (ManagedChannel refused : List.of(stranger, port.channel())) {
            assertThatExceptionOfType(ExecutionException.class)
                    .isThrownBy(PortFixture.call(refused, PortFixture.ECHO, 1)::get);
        }
    }

    @Test
    void prefersHttp11AndShowsAReplacedCertificateToNewConnections() throws Exception {
        try (SSLSocket before = connect()) {
            Identity next = replaceCertificate();
            certificate.look();

            try (SSLSocket after = connect()) {
                assertThat(after.getSession().getPeerCertificates()[0]).isEqualTo(next.certificate());
                assertThat(after.getApplicationProtocol()).isEqualTo("http/1.1");
            }
            before.getOutputStream().write("GET /held HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(port.held().certificate()).contains(client.certificate());
        }
    }

    @Test
    void carriesFramesAndKnowsTheCertificateOfTheirClient() throws Exception {
        Frames frames = new Frames(4, 10, PortFixture.PATIENCE, connection -> message -> {
            assertThat(connection.peer().certificate()).contains(client.certificate());
            connection.send(message);
            return CompletableFuture.completedFuture(message);
        }, null, 1, true);
        port.ports.open(Protocol.ZOOKEEPER,
                new Ports.Address(new InetSocketAddress("127.0.0.1", 0), URI.create("zookeeper://127.0.0.1:0")),
                List.of(new Routes(Protocol.ZOOKEEPER, frames)));
        byte[] framed = {0, 0, 0, 1, 42};

        try (Socket socket = authority.context(client).getSocketFactory().createSocket("127.0.0.1",
                port.ports.url(Protocol.ZOOKEEPER).orElseThrow().getPort())) {
            socket.getOutputStream().write(framed);

            assertThat(socket.getInputStream().readNBytes(framed.length)).isEqualTo(framed);
        }
    }

    private Identity replaceCertificate() throws Exception {
        Identity own = authority.issue("CN=roster", new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
        own.write(folder.resolve("server.crt"), folder.resolve("server.key"));
        return own;
    }

    private SSLSocket connect() throws IOException {
        SSLSocket socket = (SSLSocket) authority.context(client).getSocketFactory().createSocket(port.send(""),
                "127.0.0.1", port.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[]{"h2", "http/1.1"});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }
}
