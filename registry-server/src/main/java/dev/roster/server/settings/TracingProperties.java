package dev.roster.server.settings;

import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Where the traces of publications go.
 *
 * @param endpoint Collector that takes OTLP over HTTP, such as {@code http://collector:4318}. Without a path, {@code /v1/traces} is added.
 *     Tracing is off unless this is set.
 * @param headersFile File with headers for the collector, one a line, such as {@code Authorization: Bearer abc}.
 * @param sampling Share of publications that are traced, from 0 to 1. A caller's {@code traceparent} decides for its own.
 * @param serviceName What the spans have as {@code service.name}.
 * @param sslBundle SSL bundle with the truststore and client certificate for the collector; by default the JDK's
 *     truststore.
 */
@ConfigurationProperties(value = "roster.tracing", ignoreUnknownFields = false)
public record TracingProperties(@Nullable String endpoint, @Nullable Path headersFile,
        @DefaultValue("1.0") double sampling,
        @DefaultValue("roster") String serviceName, @Nullable String sslBundle) {

    private static final String HEADERS = "roster.tracing.headers-file";
    private static final Pattern HEADER = Pattern
            .compile("(?i)(?!(?:host|connection|expect|upgrade|content-length|content-type):)([a-z0-9_-]+):\\s*(.*)");

    public TracingProperties {
        if (!(sampling >= 0 && sampling <= 1)) {
            throw new IllegalArgumentException("roster.tracing.sampling is " + sampling + ", expected 0 to 1");
        }
        if (serviceName.isBlank()) {
            throw new IllegalArgumentException("roster.tracing.service-name is empty, expected a name");
        }
    }

    /** Returns where spans are posted, empty if tracing is off. It throws {@link IllegalArgumentException} for what is no URL. */
    public Optional<URI> url() {
        return Optional.ofNullable(endpoint).filter(text -> !text.isBlank())
                .map(text -> OutgoingCalls.url("roster.tracing.endpoint", text))
                .map(url -> url.getRawPath().length() <= 1 ? url.resolve("/v1/traces") : url);
    }

    /** Reads the headers. What is wrong is told by an {@link IllegalArgumentException} that shows no value. */
    public Map<String, String> readHeaders() {
        Map<String, String> headers = new LinkedHashMap<>();
        if (headersFile != null) {
            OutgoingCalls.read(HEADERS, headersFile).lines().filter(line -> !line.isBlank()).forEach(line -> {
                var header = HEADER.matcher(line.strip());
                if (!header.matches()) {
                    throw new IllegalArgumentException(HEADERS
                            + " has a line that is not of the form 'Name: value', or sets a header that the member sets itself");
                }
                headers.put(header.group(1), OutgoingCalls.headerValue(HEADERS, header.group(2)));
            });
        }
        return headers;
    }
}
