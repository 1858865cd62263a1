package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.jgit.RemoteRules;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.registry.check.OwnCertificate;
import java.io.IOException;
import java.net.URI;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Git through the proxy that the JVM's properties name, to a host whose name does not resolve. No address is allowed,
 * so whatever bypasses the proxy fails before it connects. Other tests call loopback, which the JVM never proxies.
 */
class GitProxyTest extends GitFixture {
    private static final String NAME = "git.invalid";
    private static final String HTTPS = "https://" + NAME + "/config.git";
    private static final Map<String, String> FILES = Map.of("orders.yml", "a: 1");

    private final LoopbackProxy proxy = new LoopbackProxy();
    private final Map<String, String> before = new HashMap<>();
    private List<TrustManager> trust = List.of();

    @BeforeEach
    void useProxy() {
        for (String scheme : List.of("http", "https")) {
            property(scheme + ".proxyHost", "127.0.0.1");
            property(scheme + ".proxyPort", Integer.toString(proxy.port()));
        }
        property("http.nonProxyHosts", "localhost");
        proxy.targetPort = URI.create(host.httpUrl()).getPort();
    }

    private void property(String name, String value) {
        if (!before.containsKey(name)) {
            before.put(name, System.getProperty(name));
        }
        System.setProperty(name, value);
    }

    @AfterEach
    void restore() throws IOException {
        before.keySet().forEach(System::clearProperty);
        before.values().removeIf(value -> value == null);
        before.forEach(System::setProperty);
        proxy.close();
    }

    /** Returns a member that allows these URLs, after it has set the source. */
    private Member following(String url, String... allowed) {
        Member one = new Member(new RemoteRules(List.of(allowed), _ -> false, () -> trust, PATIENCE, 1 << 20));
        one.sources.set(ADMIN, HERE, one.sources.find(ADMIN, HERE).map(old -> old.source().number()).orElse(0L),
                settings(url, "", Edits.COMMIT),
                new GitCredentials.Update(url.startsWith("http") ? "the-token" : null, null, null));
        return one;
    }

    @Test
    void fetchesAndPushesAListedUrlThroughATunnel() throws Exception {
        OwnCertificate certificate = OwnCertificate.make(NAME);
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("host", certificate.certificate());
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trusted);
        trust = List.of(factory.getTrustManagers());
        try (GitHost secure = new GitHost(certificate.server())) {
            secure.requirePassword("git", "the-token");
            secure.commit(FILES);
            proxy.targetPort = URI.create(secure.httpUrl()).getPort();
            Member behindProxy = following(HTTPS, "https://" + NAME);

            assertThat(behindProxy.fetch()).isNull();
            edit(behindProxy, "orders", 1, "a: 2");

            assertThat(secure.read("orders.yml")).isEqualTo("a: 2");
            assertThat(proxy.requests).containsOnly("CONNECT " + NAME + ":443 HTTP/1.1");
        }
    }

    @Test
    void fetchesPlainHttpAndFollowsNoRedirect() {
        host.commit(FILES);
        String root = "http://" + NAME + "/";

        assertThat(following(root + "config.git", root).fetch()).isNull();
        assertThat(items()).containsOnlyKeys("orders");
        assertThat(proxy.requests.getFirst()).startsWith("GET " + root + "config.git/info/refs");
        assertThat(following(root + "moved.git", root).fetch().reason()).containsIgnoringCase("redirect");
    }

    @Test
    void checksTheAddressesOfAHostThatIsNotListed() {
        assertThat(following(HTTPS).fetch().reason()).contains("the name " + NAME + " does not resolve",
                "roster.git.allowed-urls");
        assertThat(following(HTTPS, "https://", "https://" + NAME + "/other").fetch().reason())
                .contains("does not resolve");
        // The JVM does not recognize this spelling of 127.0.0.1 as loopback, and would send it to the proxy.
        assertThat(following(host.httpUrl().replace("127.0.0.1", "[::ffff:7f00:1]"), "http://").fetch().reason())
                .contains("allowed-addresses", "the proxy is");
        assertThat(proxy.requests).isEmpty();
    }

    @Test
    void checksTheAddressesOfAListedHostThatBypassesTheProxy() {
        assertThat(following(host.httpUrl(), host.httpUrl()).fetch().reason()).contains("allowed-addresses");
        String ssh = "ssh://git@" + NAME + "/config.git";
        assertThat(following(ssh, ssh).fetch().reason()).contains("does not resolve", "SSH does not use a proxy");
        property("http.nonProxyHosts", "*.invalid");
        assertThat(following(HTTPS, HTTPS).fetch().reason()).contains("does not resolve", "no HTTP proxy is set");
        assertThat(proxy.requests).isEmpty();
    }

    @Test
    void reportsWhatTheProxyDid() {
        Member behindProxy = following(HTTPS, HTTPS);
        String route = "(the proxy is 127.0.0.1:" + proxy.port() + ")";

        for (String denial : List.of("403 Forbidden", "407 Proxy Authentication Required")) {
            proxy.denial = denial;
            assertThat(behindProxy.fetch().reason()).contains(denial, route);
        }
        property("https.proxyHost", "proxy.invalid");
        assertThat(behindProxy.fetch().reason()).contains("does not resolve: proxy.invalid");
    }
}
