package dev.roster.server.rollout.canary;

import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Why the analysis rolled a canary back, in words. It has a key of its own, {@code canary-causes/<namespace>/<service>}.
 * It belongs to the state that was written in the same transaction.
 */
public final class RollbackCause {
    private static final int FORMAT = 1;

    private RollbackCause() {}

    public static Optional<String> of(ReadView view, CanaryState state) {
        return view.find(key(state.service())).filter(stored -> stored.modified().value() == state.revision())
                .map(stored -> new ValueReader(stored.value(), FORMAT).text("cause"));
    }

    /** @param cause null to remove it */
    static Operation store(ServiceKey service, @Nullable String cause) {
        return cause == null
                ? new Operation.DeleteKeys(key(service))
                : new Operation.PutKey(key(service), new ValueWriter(FORMAT).text(cause).toValue());
    }

    static Key key(ServiceKey service) {
        return Key.of("canary-causes/" + service.namespace() + '/' + service.name());
    }
}
