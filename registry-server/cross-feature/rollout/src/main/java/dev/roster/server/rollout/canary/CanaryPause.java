package dev.roster.server.rollout.canary;

import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueWriter;

/**
 * Holds a canary at its step. It has a key of its own, {@code canary-pauses/<namespace>/<service>}. It belongs to the
 * state that was stored when it was written.
 */
final class CanaryPause {
    private static final int FORMAT = 1;

    private CanaryPause() {}

    static boolean holds(ReadView view, CanaryState state) {
        return view.find(key(state.service()))
                .filter(stored -> stored.modified().value() >= state.revision()).isPresent();
    }

    static Operation store(ServiceKey service, boolean paused) {
        return paused
                ? new Operation.PutKey(key(service), new ValueWriter(FORMAT).toValue())
                : new Operation.DeleteKeys(key(service));
    }

    static Key key(ServiceKey service) {
        return Key.of("canary-pauses/" + service.namespace() + '/' + service.name());
    }
}
