package dev.roster.server.boot;

import dev.roster.server.capacity.SpaceCensus;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.job.Job;
import dev.roster.server.notification.NotificationMetrics;
import dev.roster.server.notification.Notifier;
import dev.roster.server.rollout.analysis.Stalls;
import dev.roster.server.rollout.cause.Causes;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.settings.NotificationProperties;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Webhook notifications. Without a receiver there is no notifier and no job. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(NotificationProperties.class)
class NotificationConfiguration {
    private static final Duration ROUND = Duration.ofMillis(250);

    @Bean
    @Nullable
    Notifier notifier(NotificationProperties properties, Store store, SpaceCensus census, Stalls stalls, Causes causes,
            ClusterView cluster,
            Peers peers,
            DataDirectory data, SslBundles bundles, InstantSource clock, SecureRandom random, MeterRegistry meters) {
        NotificationMetrics metrics = NotificationMetrics.of(meters);
        if (properties.receivers().isEmpty()) {
            return null;
        }
        String bundle = properties.sslBundle();
        Notifier.Settings settings = new Notifier.Settings(properties.checkedReceivers(), properties.consoleUrl(),
                properties.unhealthyFor(), properties.healthyFor(), properties.timeout(),
                bundle == null ? null : bundles.getBundle(bundle).createSslContext(),
                data.path().resolve("notifications.json"));
        return new Notifier(settings, store, census::warning, stalls, causes::all, cluster, peers, clock, random,
                attempt -> Thread.ofVirtual().name("notification").start(attempt), metrics);
    }

    @Bean
    @Nullable
    Job notificationJob(Optional<Notifier> notifier) {
        return notifier.map(present -> Job.every("notifications", ROUND, present::round)).orElse(null);
    }
}
