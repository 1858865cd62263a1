package dev.roster.server.notification;

import dev.roster.server.config.reference.CredentialExpiry;
import dev.roster.server.config.reference.StoreState;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyValue;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The events of secret stores. */
final class SecretEvents {

    private SecretEvents() {}

    static Optional<Event> decode(long revision, KeyEvent event) {
        KeyValue current = event.current();
        KeyValue previous = event.previous();
        if (current != null && CredentialExpiry.ALL.contains(event.key())) {
            return Optional.of(CredentialExpiry.read(current))
                    .filter(expiry -> expiry.warnsAfter(previous == null ? null : CredentialExpiry.read(previous)))
                    .map(expiry -> expiring(revision, expiry));
        }
        if (current == null || !StoreState.ALL.contains(event.key())) {
            return ReferenceValues.rotation(event).map(values -> rotated(revision, values));
        }
        StoreState state = StoreState.read(current);
        String subject = "The secrets from " + state.store() + " in " + state.namespace();
        return state.failures().isEmpty()
                ? Optional.of(
                        new Event(EventType.SECRET_RECOVERED, state.namespace(), state.store(), revision, state.at(),
                                subject + " are current again.", "secret-stores", Map.of("store", state.store())))
                : state.newSince(previous == null ? null : StoreState.read(previous))
                        .map(failure -> new Event(EventType.SECRET_FAILING, state.namespace(), state.store(), revision,
                                state.at(),
                                subject + " cannot all be refreshed, so applications keep their last values: "
                                        + failure.message(),
                                "secret-stores", Map.of("store", state.store(), "cause",
                                        failure.cause().name().toLowerCase(Locale.ROOT))));
    }

    private static Event expiring(long revision, CredentialExpiry expiry) {
        String at = expiry.at().truncatedTo(ChronoUnit.SECONDS).toString();
        return new Event(EventType.SECRET_CREDENTIAL_EXPIRING, expiry.namespace(), expiry.store(), revision,
                expiry.notedAt(),
                "The credential of the secret store " + expiry.store() + " in " + expiry.namespace() + " expires at "
                        + at + ". Set a new one, or applications will get no more rotations.",
                "secret-stores", Map.of("store", expiry.store(), "expiresAt", at));
    }

    private static Event rotated(long revision, ReferenceValues values) {
        SecretPlace place = values.place();
        Instant at = values.entries().stream().flatMap(entry -> Optional.ofNullable(entry.changedAt()).stream())
                .max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
        return new Event(EventType.SECRET_ROTATED, place.namespace(), place.item(), revision, at,
                "A secret of " + place.item() + " in " + place.namespace() + " has changed in its store.",
                "configs/" + place.item(),
                Map.of("item", place.item()));
    }
}
