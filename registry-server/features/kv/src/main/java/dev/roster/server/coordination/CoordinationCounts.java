package dev.roster.server.coordination;

import dev.roster.server.store.Store;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** Registers a gauge of the sessions in the local replica. */
public final class CoordinationCounts {

    public CoordinationCounts(Store store, MeterRegistry meters) {
        Gauge.builder("roster.coordination.sessions", store,
                replica -> replica.view().count(CoordinationKeys.sessions()))
                .description("Open coordination sessions").register(meters);
    }
}
