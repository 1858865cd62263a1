package dev.roster.server.boot;

import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.changeset.SecretChanges;
import dev.roster.server.config.reference.OpenStores;
import dev.roster.server.config.reference.SecretStores;
import dev.roster.server.config.reference.StoreClient;
import dev.roster.server.config.reference.StorePoller;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.job.Job;
import dev.roster.server.lockout.RejectedSignIns;
import dev.roster.server.security.AuditLog;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** References to external secret stores. */
@Configuration(proxyBeanMethods = false)
class ReferencesConfiguration {

    private static final Executor THREADS = task -> Thread.ofVirtual().name("secret-store").start(task);

    @Bean
    RejectedSignIns rejectedSignIns(Store store, InstantSource clock) {
        return new RejectedSignIns(store, clock);
    }

    @Bean
    OpenStores openStores(StoreClient.Factory factory, Store store, InstantSource clock) {
        return new OpenStores(factory, THREADS, store, clock);
    }

    @Bean
    SecretStores secretStores(Store store, SecretVault vault, OpenStores clients, InstantSource clock) {
        return new SecretStores(store, vault, clients, clock);
    }

    @Bean
    SecretChanges secretChanges(Store store, ConfigReleases releases, ChangeSets sets, InstantSource clock) {
        return new SecretChanges(store, releases, sets, clock);
    }

    @Bean
    Job secretStoreJob(Store store, SecretVault vault, OpenStores clients, AuditLog audit, InstantSource clock,
            MeterRegistry meters) {
        StorePoller poller = new StorePoller(store, vault, clients, audit, THREADS, clock, meters);
        return Job.every("secret-stores", Duration.ofMillis(250), poller::round).leaderOnly()
                .whenSkipped(poller::follow);
    }
}
