package dev.roster.server.boot;

import dev.roster.server.api.watch.StreamBalancer;
import dev.roster.server.api.watch.WatchLimits;
import dev.roster.server.feed.ChangeFeed;
import dev.roster.server.feed.Namespaces;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.job.Job;
import dev.roster.server.lifecycle.Readiness;
import dev.roster.server.loglevel.LogLevelHistory;
import dev.roster.server.loglevel.LogLevels;
import dev.roster.server.overview.CauseChanges;
import dev.roster.server.overview.NamespaceSummaries;
import dev.roster.server.overview.Search;
import dev.roster.server.overview.Timeline;
import dev.roster.server.overview.UndoneVersions;
import dev.roster.server.overview.VersionEffects;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.settings.MemberCapacity;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.Store;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Reads across features: the change stream and its limits, search and overviews. */
@Configuration(proxyBeanMethods = false)
@Import({ReadFence.class, Namespaces.class, Search.class, NamespaceSummaries.class, Timeline.class, CauseChanges.class,
        VersionEffects.class, UndoneVersions.class, LogLevelHistory.class})
class WatchConfiguration {

    @Bean
    ChangeFeed changeFeed(Store store, Reauthorization reauthorization) {
        return new ChangeFeed(store, reauthorization);
    }

    @Bean
    LogLevels logLevels(Store store, InstantSource clock, SecureRandom random) {
        return new LogLevels(store, clock, random);
    }

    @Bean
    Job logLevelHistoryJob(LogLevelHistory history) {
        return Job.every("log-level-history", Duration.ofSeconds(1), history::follow);
    }

    @Bean
    WatchLimits watchLimits(RosterProperties properties, MemberCapacity capacity) {
        RosterProperties.Watch watch = properties.watch();
        return new WatchLimits(capacity.streams(), watch.maxPendingEvents(),
                watch.maxPendingSize().toBytes(),
                watch.maxSnapshotSize().toBytes(), watch.progressInterval(), watch.maxSpread(), watch.maxLifetime());
    }

    @Bean
    Job streamBalancerJob(StreamBalancer balancer, RosterProperties properties, Readiness readiness,
            ApplicationAvailability availability) {
        RosterProperties.Watch watch = properties.watch();
        balancer.advertise(Objects.toString(watch.advertisedUrl(), ""),
                () -> watch.rebalance() && availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC
                        && readiness.cluster().getStatus().equals(Status.UP));
        return Job.every("stream-balancer", StreamBalancer.ROUND, balancer::rebalance).onlyIf(watch::rebalance);
    }

    /** Sends progress events and releases held changes. Neither blocks, so one thread is enough. */
    @Bean(destroyMethod = "shutdownNow")
    ScheduledExecutorService watchTicker() {
        return Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("watch-ticker").factory());
    }
}
