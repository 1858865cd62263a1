package dev.roster.server.config;

import dev.roster.server.config.ReleaseEntry.Action;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Counters of new versions and emergency publications. */
final class ConfigMetrics {
    private final Map<Action, Counter> changes = new EnumMap<>(Action.class);
    private final Counter emergencies;

    ConfigMetrics(MeterRegistry registry) {
        for (Action action : Action.values()) {
            changes.put(action, Counter.builder("roster.config.versions")
                    .description("Versions created by this member: published, rolled_back, deleted, staged or promoted")
                    .tag("action", action.name().toLowerCase(Locale.ROOT)).register(registry));
        }
        emergencies = Counter.builder("roster.config.emergencies")
                .description("Emergency publications that skipped a required review")
                .register(registry);
    }

    void recordEmergency() {
        emergencies.increment();
    }

    void recordChange(Action action) {
        Counter counter = changes.get(action);
        if (counter != null) {
            counter.increment();
        }
    }
}
