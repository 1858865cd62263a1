package dev.roster.server.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The Prometheus server that evaluates the queries of rollout policies.
 *
 * @param url Address of Prometheus or a compatible server, without {@code /api/v1}, for the queries of rollout policies.
 * @param authorizationFile File that holds the value of the header {@code Authorization}. It is read for each query.
 * @param sslBundle SSL bundle for HTTPS; by default the JDK's truststore.
 * @param tenant Value of the header {@code X-Scope-OrgID}, which Mimir needs.
 * @param scrapeInterval How often Prometheus scrapes the applications. A step with a query lasts at least twice as long.
 */
@ConfigurationProperties(value = "roster.rollout.prometheus", ignoreUnknownFields = false)
public record PrometheusProperties(@Nullable String url, @Nullable Path authorizationFile, @Nullable String sslBundle,
        @Nullable String tenant, @DefaultValue("1m") Duration scrapeInterval) {
    private static final String URL = "roster.rollout.prometheus.url";
    private static final String FILE = "roster.rollout.prometheus.authorization-file";

    public PrometheusProperties {
        url = url == null || url.isBlank() ? null : OutgoingCalls.url(URL, url).toString();
        var _ = read(authorizationFile);
        tenant = tenant == null ? null : OutgoingCalls.headerValue("roster.rollout.prometheus.tenant", tenant);
    }

    /** Returns the headers of a query. */
    public Map<String, String> headers() {
        Map<String, String> headers = new HashMap<>();
        read(authorizationFile).ifPresent(value -> headers.put("Authorization", value));
        Optional.ofNullable(tenant).ifPresent(value -> headers.put("X-Scope-OrgID", value));
        return headers;
    }

    private static Optional<String> read(@Nullable Path file) {
        return Optional.ofNullable(file).map(path -> OutgoingCalls.headerValue(FILE, OutgoingCalls.read(FILE, path)));
    }
}
