package dev.roster.server.settings;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The Prometheus server that evaluates the queries of rollout policies.
 *
 * @param url Address of Prometheus or a compatible server, without {@code /api/v1}, for the queries of rollout policies.
 * @param authorizationFile File that holds the value of the header {@code Authorization}. It is read for each query.
 * @param sslBundle SSL bundle for HTTPS; by default the JDK's truststore.
 */
@ConfigurationProperties(value = "roster.rollout.prometheus", ignoreUnknownFields = false)
public record PrometheusProperties(@Nullable String url, @Nullable Path authorizationFile, @Nullable String sslBundle) {
    private static final String URL = "roster.rollout.prometheus.url";
    private static final String FILE = "roster.rollout.prometheus.authorization-file";

    public PrometheusProperties {
        url = url == null || url.isBlank() ? null : OutgoingCalls.url(URL, url).toString();
        var _ = read(authorizationFile);
    }

    public Optional<String> authorization() {
        return read(authorizationFile);
    }

    private static Optional<String> read(@Nullable Path file) {
        return Optional.ofNullable(file).map(path -> OutgoingCalls.headerValue(FILE, OutgoingCalls.read(FILE, path)));
    }
}
