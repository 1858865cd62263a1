package dev.roster.server.secretstore;

import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreConnection.Auth;
import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.reference.StoreReadException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds out when a token or an AppRole secret id stops working, whatever Roster does. Thread-safe. */
final class VaultExpiry {
    private static final Duration RETRY = Duration.ofMinutes(1);

    /** Roster's policy may come to allow the lookup. */
    private static final Duration RETRY_IF_UNKNOWN = Duration.ofHours(1);

    private final VaultSession session;
    private final StoreConnection connection;
    private final String credential;
    private final InstantSource clock;

    private Optional<Instant> found = Optional.empty();
    private Optional<StoreReadException> failure = Optional.empty();
    private Instant askAt = Instant.MIN;

    VaultExpiry(VaultSession session, StoreConnection connection, String credential, InstantSource clock) {
        this.session = session;
        this.connection = connection;
        this.credential = credential;
        this.clock = clock;
    }

    /** Usually sends nothing. Throws a {@link StoreReadException} while Vault cannot be asked. */
    synchronized Optional<Instant> get() {
        if (!clock.instant().isBefore(askAt)) {
            ask();
        }
        Optional<Instant> first = Stream.of(found, session.end()).flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
        if (first.isEmpty() && failure.isPresent()) {
            throw failure.get();
        }
        return first;
    }

    private void ask() {
        failure = Optional.empty();
        try {
            found = connection.auth() == Auth.TOKEN
                    ? ofToken()
                    : connection.auth() == Auth.APPROLE ? ofSecretId() : Optional.empty();
            askAt = Instant.MAX;
        } catch (StoreReadException e) {
            boolean unknown = e.kind() == Cause.DENIED || e.kind() == Cause.NOT_FOUND || e.kind() == Cause.INVALID;
            failure = unknown ? Optional.empty() : Optional.of(e);
            askAt = clock.instant().plus(unknown ? RETRY_IF_UNKNOWN : RETRY);
        }
    }

    /**
     * A lookup does not show the maximum TTL of the mount or the role, so the session learns that from its renewals. Asking for
     * an endless lease would reveal it sooner, but Vault would then grant that length at all later renewals too.
     */
    private Optional<Instant> ofToken() {
        JsonNode token = session.ask(VaultSession.LOOKUP, null);
        long left = token.path("ttl").asLong(0);
        if (left == 0) {
            return Optional.empty();
        }
        if (!token.path("renewable").asBoolean(false)) {
            return Optional.of(clock.instant().plusSeconds(left));
        }
        long max = token.path("explicit_max_ttl").asLong(0);
        return max == 0
                ? Optional.empty()
                : Optional.of(Instant.ofEpochSecond(token.path("creation_time").asLong(0) + max));
    }

    /** Vault writes "never" as the year 1. */
    private Optional<Instant> ofSecretId() {
        String role = session.roleName();
        if (role.isEmpty()) {
            return Optional.empty();
        }
        String path = "auth/" + connection.authMount() + "/role/" + role + "/secret-id/lookup";
        return StoreHttp.time(session.ask(path, Map.of("secret_id", credential)).path("expiration_time"))
                .filter(Instant.EPOCH::isBefore);
    }
}
