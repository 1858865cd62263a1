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
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** The connections to both sides, configured only by the settings. They use the current content of every file. */
final class Clients {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Settings settings;
    private final HttpClient rosterHttp;
    private final HttpClient kubernetesHttp;
    private final RosterClient roster;
    private final KubernetesClient kubernetes;

    Clients(Settings settings) throws IOException, GeneralSecurityException {
        this.settings = settings;
        rosterHttp = http(trust(settings.roster()), Duration.ofSeconds(2));
        roster = openRoster("default");
        TrustFile trust = trust(settings.kubernetes());
        kubernetesHttp = http(trust, TIMEOUT);
        // Work queues retry by themselves, and the client's retries would outlast the Lease.
        kubernetes = new KubernetesClientBuilder().withConfig(new ConfigBuilder(Config.empty())
                .withMasterUrl(settings.kubernetes().addresses().getFirst().toString())
                .withCaCertFile(settings.kubernetes().caFile()).withOauthTokenProvider(() -> token(settings))
                .withUserAgent("roster-controller").withRequestTimeout((int) TIMEOUT.toMillis())
                .withRequestRetryBackoffLimit(0).withHttp2Disable(true).build())
                .withHttpClientBuilderConsumer(builder -> {
                    if (trust != null) {
                        builder.sslContext(null, new TrustManager[]{trust});
                    }
                }).build();
    }

    KubernetesClient kubernetes() {
        return kubernetes;
    }

    RosterClient roster() {
        return roster;
    }

    /** Returns a client with a stream of its own, which the caller closes. */
    RosterClient openRoster(String namespace) {
        return RosterClient.builder().addresses(settings.roster().addresses()).namespace(namespace)
                .httpClient(rosterHttp).credentials(new TokenFile(Path.of(settings.roster().tokenFile())))
                .requestTimeout(TIMEOUT).retryFor(Duration.ofSeconds(2)).build();
    }

    /** Sends a GET to Kubernetes, and returns the body as it arrives. The caller closes it. */
    InputStream streamFromKubernetes(String target, String accept) throws IOException, InterruptedException {
        String address = settings.kubernetes().addresses().getFirst().toString().replaceFirst("/$", "");
        HttpResponse<InputStream> response = kubernetesHttp.send(HttpRequest.newBuilder(URI.create(address + target))
                .header("Accept", accept).header("User-Agent", "roster-controller")
                .header("Authorization", "Bearer " + token(settings)).timeout(TIMEOUT).build(),
                HttpResponse.BodyHandlers.ofInputStream());
        if (response.statusCode() == 200) {
            return response.body();
        }
        try (InputStream body = response.body()) {
            throw new ResourceFeed.Rejected(response.statusCode(), body.readNBytes(8192));
        }
    }

    private static String token(Settings settings) {
        try {
            return Files.readString(Path.of(settings.kubernetes().tokenFile())).strip();
        } catch (IOException e) {
            throw new KubernetesClientException("cannot read the token", e);
        }
    }

    private static @Nullable TrustFile trust(Settings.Connection connection)
            throws IOException, GeneralSecurityException {
        String file = connection.caFile();
        return file == null ? null : new TrustFile(Path.of(file));
    }

    private static HttpClient http(@Nullable TrustFile trust, Duration connectTimeout) throws GeneralSecurityException {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout)
                .sslContext(trust == null ? SSLContext.getDefault() : trust.sslContext()).build();
    }
}
