package dev.roster.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.roster.server.identity.TestAuthority;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x509.GeneralName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A discovery URL with TLS that does not answer as it should, and settings with which it is never asked. */
class DiscoveryCallsTest {
    private static final String KEYS = """
            {"node": {"value": "2", "nodes": [{"key": "/t/a", "value": "a=a.test:7401", "createdIndex": 4},
              {"key": "/t/b", "value": "b=b.test:7401", "createdIndex": 3}]}}""";

    private final AtomicInteger requests = new AtomicInteger();
    private volatile int firstStatus = 200;
    private volatile String body = KEYS;
    private HttpsServer server;
    private SSLContext tls;
    private Newcomer member;

    @BeforeEach
    void serve(@TempDir Path directory) throws Exception {
        TestAuthority authority = new TestAuthority();
        tls = authority.context(authority.issue("CN=discovery", new GeneralName(GeneralName.iPAddress, "127.0.0.1")));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Location", "/elsewhere");
                exchange.sendResponseHeaders(requests.getAndIncrement() == 0 ? firstStatus : 200, 0);
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        member = new Newcomer("a", "https://127.0.0.1:" + server.getAddress().getPort() + "/t/", directory);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void trustsWhomItsBundleTrusts() {
        assertThatThrownBy(member::start).hasMessageContaining("is not trusted");

        assertThat(member.trusting(tls).start()).containsExactly("a=a.test:7401", "b=b.test:7401");
    }

    @Test
    void asksAgainAfterAFailureThatMayPass() {
        firstStatus = 503;

        assertThat(member.trusting(tls).start()).hasSize(2);
    }

    @Test
    void followsNoRedirect() {
        firstStatus = 307;
        body = "<html>";

        assertThatThrownBy(member.trusting(tls)::start).hasMessageContainingAll("not a key directory", "307");
        assertThat(requests).hasValue(1);
    }

    @Test
    void readsNoAnswerWithoutAnEnd() {
        body = " ".repeat(2 << 20) + KEYS;

        assertThatThrownBy(member.trusting(tls)::start).hasMessageContaining("could not be found");
    }

    @Test
    void refusesSettingsThatCannotWork() {
        assertThatThrownBy(member.with("discovery.advertised-address", "fd00::1")::start)
                .hasMessageContaining("IPv6 address in brackets");
        assertThatThrownBy(member.without("discovery.advertised-address").with("bind-address", "0.0.0.0")::start)
                .hasMessageContaining("does not know which of them");
        assertThatThrownBy(member.with("members-from", "https://ann:hunter2@127.0.0.1:"
                + server.getAddress().getPort() + "/t")::start)
                .hasMessageContaining("has credentials in it").hasMessageNotContaining("hunter2");
        assertThatThrownBy(member.with("discovery.user", "ann")::start).rootCause()
                .hasMessageContaining("user with password-file");
        assertThat(requests).hasValue(0);
    }
}
