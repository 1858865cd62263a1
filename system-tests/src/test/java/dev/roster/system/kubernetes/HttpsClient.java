package dev.roster.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/** Sends JSON to servers that have a certificate of the test's own authority. */
final class HttpsClient implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(4);

    private final HttpClient http;

    HttpsClient(Path authority) {
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(
                SslBundle.of(new PemSslStoreBundle(null, PemSslStoreDetails.forCertificate("file:" + authority)))
                        .createSslContext())
                .build();
    }

    /** Repeats requests and assertions until they succeed. */
    static void eventually(String what, ThrowingRunnable assertion) {
        Awaitility.await(what).atMost(PATIENCE).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions().untilAsserted(assertion);
    }

    /**
     * Returns the body of a response that has to be successful.
     *
     * @param headers names and values in turn
     */
    String send(String method, String url, String json, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(90))
                .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json));
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> response = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as("%s %s: %s", method, url, response.body()).isBetween(200, 299);
        return response.body();
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
