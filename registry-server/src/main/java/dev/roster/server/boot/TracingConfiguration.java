package dev.roster.server.boot;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.job.Job;
import dev.roster.server.settings.TracingProperties;
import dev.roster.server.store.Store;
import dev.roster.server.tracing.Commits;
import dev.roster.server.tracing.Publications;
import dev.roster.server.tracing.Tracing;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Traces of publications. Without an endpoint these beans are absent, and neither store nor Jetty is wrapped. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(TracingProperties.class)
class TracingConfiguration {
    private static final Duration ROUND = Duration.ofMillis(250);

    @Bean
    @Nullable
    Commits tracedCommits(TracingProperties properties, InstantSource clock) {
        try {
            if (properties.url().isEmpty()) {
                return null;
            }
            var _ = properties.readHeaders();
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException(String.valueOf(e.getMessage()),
                    "Correct the setting, or remove roster.tracing.endpoint.");
        }
        return new Commits(clock);
    }

    @Bean
    @Nullable
    Publications tracedPublications(Optional<Commits> commits, Store store, DeliveryReports reports,
            InstantSource clock) {
        if (commits.isEmpty()) {
            return null;
        }
        Publications publications = new Publications(store, clock);
        reports.observe(publications);
        return publications;
    }

    @Bean
    @Nullable
    Job tracingJob(TracingProperties properties, Optional<Commits> commits, Optional<Publications> publications,
            ClusterView cluster, Peers peers, SslBundles bundles, MeterRegistry meters) {
        if (commits.isEmpty() || publications.isEmpty()) {
            return null;
        }
        String bundle = properties.sslBundle();
        Tracing.Settings settings = new Tracing.Settings(properties.url().orElseThrow(), headers(properties),
                properties.sampling(), properties.serviceName(),
                bundle == null ? null : tls(bundles.getBundle(bundle)));
        Tracing tracing = new Tracing(settings, commits.get(), publications.get(), cluster, peers, meters);
        return Job.every("tracing", ROUND, tracing::round).atStop(tracing::stop);
    }

    /** Keeps the last valid headers while the file is invalid or being replaced. */
    private static Supplier<Map<String, String>> headers(TracingProperties properties) {
        AtomicReference<Map<String, String>> good = new AtomicReference<>(properties.readHeaders());
        return () -> good.updateAndGet(last -> {
            try {
                return properties.readHeaders();
            } catch (IllegalArgumentException e) {
                return last;
            }
        });
    }

    private static Tracing.Tls tls(SslBundle bundle) {
        return new Tracing.Tls(bundle.createSslContext(),
                (X509TrustManager) bundle.getManagers().getTrustManagers()[0]);
    }
}
