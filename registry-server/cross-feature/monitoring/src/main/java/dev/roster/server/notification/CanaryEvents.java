package dev.roster.server.notification;

import dev.roster.server.rollout.canary.CanaryState;
import dev.roster.server.rollout.canary.RollbackCause;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Derives canary rollbacks from store changes. */
final class CanaryEvents {

    private CanaryEvents() {}

    static Optional<Event> decode(ReadView view, long revision, KeyEvent event) {
        KeyValue current = event.current();
        if (current == null || !CanaryState.ALL.contains(event.key())) {
            return Optional.empty();
        }
        CanaryState state = CanaryState.read(current);
        CanaryState.Verdict verdict = state.verdict();
        if (verdict == null || verdict.promoted()) {
            return Optional.empty();
        }
        String service = state.service().name().value();
        return Optional.of(new Event(EventType.CANARY_ROLLED_BACK, state.service().namespace(), service, revision,
                state.since(),
                "The canary " + state.version() + " of " + service + " in " + state.service().namespace()
                        + " was rolled back " + (state.by() == null ? "automatically" : "by " + state.by()) + ": "
                        + RollbackCause.of(view, state).orElse(verdict.evidence()) + ".",
                "services/" + service,
                Map.of("service", service, "version", state.version(), "reason",
                        verdict.reason().name().toLowerCase(Locale.ROOT), "calls", verdict.canary().calls(), "errors",
                        verdict.canary().errors())));
    }
}
