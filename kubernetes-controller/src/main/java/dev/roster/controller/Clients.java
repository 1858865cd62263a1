package dev.roster.controller;

import dev.roster.client.RosterClient;
import dev.roster.client.TokenFile;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The connections to both sides, configured only by the settings. */
final class Clients {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Settings settings;
    private final HttpClient http;
    private final RosterClient roster;
    private final KubernetesClient kubernetes;

    Clients(Settings settings) throws IOException, GeneralSecurityException {
        this.settings = settings;
        String ca = settings.roster().caFile();
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(2))
                .sslContext(ca == null ? SSLContext.getDefault() : trusting(Path.of(ca))).build();
        roster = openRoster("default");
        Path token = Path.of(settings.kubernetes().tokenFile());
        // Work queues retry by themselves, and the client's retries would outlast the Lease.
        kubernetes = new KubernetesClientBuilder().withConfig(new ConfigBuilder(Config.empty())
                .withMasterUrl(settings.kubernetes().addresses().getFirst().toString())
                .withCaCertFile(settings.kubernetes().caFile()).withOauthTokenProvider(() -> read(token))
                .withUserAgent("roster-controller").withRequestTimeout((int) TIMEOUT.toMillis())
                .withRequestRetryBackoffLimit(0).withWatchReconnectInterval(250).withHttp2Disable(true).build())
                .build();
    }

    KubernetesClient kubernetes() {
        return kubernetes;
    }

    RosterClient roster() {
        return roster;
    }

    /** Returns a client with a stream of its own, which the caller closes. */
    RosterClient openRoster(String namespace) {
        return RosterClient.builder().addresses(settings.roster().addresses()).namespace(namespace).httpClient(http)
                .credentials(new TokenFile(Path.of(settings.roster().tokenFile()))).requestTimeout(TIMEOUT)
                .retryFor(Duration.ofSeconds(2)).build();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new KubernetesClientException("cannot read the token", e);
        }
    }

    private static SSLContext trusting(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(file)) {
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
        }
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
