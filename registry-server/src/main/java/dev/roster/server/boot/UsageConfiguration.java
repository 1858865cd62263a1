package dev.roster.server.boot;

import dev.roster.server.api.watch.WatchLimits;
import dev.roster.server.cluster.Peers;
import dev.roster.server.cluster.UsageSurvey;
import dev.roster.server.cluster.UsageSurvey.Level;
import dev.roster.server.cluster.UsageSurvey.Usage;
import dev.roster.server.store.Store;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import dev.roster.server.trust.KeyProblem;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The usage that members report to each other. It is read from the metrics, so the console and alerts agree. */
@Configuration(proxyBeanMethods = false)
class UsageConfiguration {

    @Bean(initMethod = "open")
    UsageSurvey usageSurvey(Peers peers, Store store, AtomixReplicator replicator, WatchLimits watches,
            MeterRegistry meters, SecretsConfiguration.Wrapping wrapping) {
        Runtime runtime = Runtime.getRuntime();
        return new UsageSurvey(peers, () -> new Usage(store.view().revision().value(),
                new Level(runtime.totalMemory() - runtime.freeMemory(), runtime.maxMemory()),
                new Level(gauge(meters, "roster.store.state.size"), gauge(meters, "roster.store.state.limit")),
                new Level(gauge(meters, "roster.watch.streams"), watches.maxStreams()),
                gauge(meters, "roster.store.disk.usable"), !replicator.hasRoom(), wrapping.keys().missing(),
                wrapping.keys().problems().stream().filter(KeyProblem::isRemote).map(KeyProblem::message).findFirst()
                        .orElse(null)));
    }

    /** Returns 0 for a metric that is disabled or not yet registered. */
    private static long gauge(MeterRegistry meters, String name) {
        Gauge gauge = meters.find(name).gauge();
        return gauge == null ? 0 : (long) gauge.value();
    }
}
