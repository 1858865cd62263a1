package dev.roster.server.boot;

import dev.roster.server.capacity.Reserve;
import dev.roster.server.kv.KeyBrowser;
import dev.roster.server.kv.KeyEdits;
import dev.roster.server.kv.KeyElections;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.KeyWatches;
import dev.roster.server.kv.Keys;
import dev.roster.server.kv.Scans;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.settings.MemberCapacity;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Keys and values. */
@Configuration(proxyBeanMethods = false)
@Import({Keys.class, KeyEdits.class, KeyBrowser.class})
class KeysConfiguration {

    /** Large range reads that may queue: a few seconds of work. */
    private static final int MAX_WAITING_SCANS = 256;

    /** Leaves half of the cores to other work. */
    @Bean(destroyMethod = "shutdown", defaultCandidate = false)
    ExecutorService keyScanExecutor() {
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        return new ThreadPoolExecutor(threads, threads, 0, TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_WAITING_SCANS),
                Thread.ofPlatform().daemon().name("key-scan-", 0).factory());
    }

    @Bean
    Scans keyScans(@Qualifier("keyScanExecutor") Executor executor) {
        return new Scans(executor);
    }

    @Bean
    KeyQuota keyQuota(Store store, Reserve reserve, MeterRegistry meters) {
        Gauge.builder("roster.keys.full", () -> reserve.isFull() ? 1 : 0)
                .description("1 while the store is full, and rejects data that keeps growing").register(meters);
        return new KeyQuota(store);
    }

    @Bean
    KeyLeases keyLeases(Store store, KeyQuota quota, Scans scans, SecureRandom random) {
        return new KeyLeases(store, quota, scans, random::nextLong);
    }

    @Bean
    KeyWatches keyWatches(Store store, Reauthorization reauthorization, InstantSource clock, MeterRegistry meters,
            MemberCapacity capacity) {
        return new KeyWatches(store, reauthorization, clock, capacity.keyWatches(), meters);
    }

    @Bean
    KeyElections keyElections(Store store, Keys keys, KeyLeases leases, KeyWatches watches,
            @Qualifier("watchExecutor") Executor executor) {
        return new KeyElections(store, keys, leases, watches, executor);
    }
}
