package dev.roster.server.secretstore;

import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreConnection.Auth;
import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.reference.StoreReadException;
import dev.roster.server.secretstore.StoreHttp.Response;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Calls Vault or OpenBao with a token, which it renews at half of its lifetime and replaces when it must. Thread-safe. */
final class VaultSession {
    /** Between attempts to sign in or renew, so that a round of 100 secrets does not try 100 times. */
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final String LOOKUP = "auth/token/lookup-self";
    private static final Set<String> SECRET_FIELDS = Set.of("secret_id", "jwt", "plaintext");

    private final StoreHttp http;
    private final StoreConnection connection;
    private final Supplier<String> credential;
    private final InstantSource clock;

    /** Guards the fields below. */
    private final ReentrantLock lock = new ReentrantLock();
    private String token = "";
    private long lifetimeSeconds;
    private Instant renewAt = Instant.MAX;
    private String rejection = "";
    private Instant signInAt = Instant.MIN;

    /** @param credential the token, secret id or service account token; asked again for each sign-in */
    VaultSession(StoreHttp http, StoreConnection connection, Supplier<String> credential, InstantSource clock) {
        this.http = http;
        this.connection = connection;
        this.credential = credential;
        this.clock = clock;
    }

    StoreHttp http() {
        return http;
    }

    /**
     * Returns the {@code data} of a successful response.
     *
     * @param body null to read
     */
    JsonNode call(String path, @Nullable Map<String, String> body) {
        String used = token("");
        Response response = send(path, used, body);
        // An expired token and a denied path both give 403.
        if (response.status() == 403 && isInvalid(used)) {
            String next = token(used);
            if (next.equals(used)) {
                throw http.failure(Cause.UNAUTHENTICATED,
                        "rejects the token: it has expired, was revoked, or lacks the policy 'default'");
            }
            used = next;
            response = send(path, used, body);
        }
        if (!response.isOk()) {
            throw failure(response, path, used, body);
        }
        return response.json().path("data");
    }

    private boolean isInvalid(String used) {
        Response lookup = send(LOOKUP, used, null);
        if (!lookup.isOk() && lookup.status() != 403) {
            throw failure(lookup, LOOKUP, used, null);
        }
        return !lookup.isOk();
    }

    /** Renews the token if that is due. Never throws. */
    void keepSignedIn() {
        if (lock.tryLock()) {
            try {
                if (hasGivenToken() || !token.isEmpty()) {
                    var _ = token("");
                }
            } catch (StoreReadException _) {
                // The next call reports it.
            } finally {
                lock.unlock();
            }
        }
    }

    private boolean hasGivenToken() {
        return connection.auth() == Auth.TOKEN;
    }

    /** @param invalid a token to replace, unless another thread has done so; empty for none */
    private String token(String invalid) {
        http.lock(lock);
        try {
            if (hasGivenToken()) {
                String given = credential.get();
                if (!given.equals(token)) {
                    token = given;
                    renewAt = Instant.MIN;
                }
            } else if (token.equals(invalid)) {
                signIn();
            }
            if (!clock.instant().isBefore(renewAt)) {
                tryToRenew();
            }
            return token;
        } finally {
            lock.unlock();
        }
    }

    private void tryToRenew() {
        try {
            renew();
        } catch (StoreReadException e) {
            // The token may still be valid, but a caller should not wait for two timeouts.
            renewAt = clock.instant().plus(RETRY);
            if (e.kind() == Cause.TIMEOUT) {
                throw e;
            }
        }
    }

    private void renew() {
        String path = "auth/token/renew-self";
        Response response = send(path, token, Map.of());
        if (!response.isOk() && response.status() != 400 && response.status() != 403) {
            throw failure(response, path, token, null);
        }
        // It is 0 if the token is not renewable, and shrinks near the token's maximum lifetime.
        long seconds = leaseSeconds(response);
        if (hasGivenToken() || seconds > lifetimeSeconds / 2) {
            scheduleRenewal(seconds);
        } else {
            signIn();
        }
    }

    private void signIn() {
        if (clock.instant().isBefore(signInAt)) {
            throw http.failure(Cause.UNAUTHENTICATED, rejection);
        }
        String role = Objects.requireNonNull(connection.role());
        Map<String, String> body = connection.auth() == Auth.APPROLE
                ? Map.of("role_id", role, "secret_id", credential.get())
                : Map.of("role", role, "jwt", credential.get());
        String path = "auth/" + connection.authMount() + "/login";
        Response response = send(path, "", body);
        if (Set.of(400, 401, 403, 404).contains(response.status())) {
            rejection = "rejects the sign-in at " + path + reason(response, "", body);
            signInAt = clock.instant().plus(RETRY);
            throw http.failure(Cause.UNAUTHENTICATED, rejection);
        }
        if (!response.isOk()) {
            throw failure(response, path, "", body);
        }
        token = http.text(response.json().path("auth"), "client_token");
        lifetimeSeconds = leaseSeconds(response);
        scheduleRenewal(lifetimeSeconds);
    }

    private static long leaseSeconds(Response response) {
        return response.json().path("auth").path("lease_duration").asInt(0);
    }

    /** A token without a lease is tried hourly, in case its policy has changed. */
    private void scheduleRenewal(long leaseSeconds) {
        renewAt = clock.instant()
                .plus(leaseSeconds > 0 ? Duration.ofSeconds(leaseSeconds).dividedBy(2) : Duration.ofHours(1));
    }

    private Response send(String path, String used, @Nullable Map<String, String> body) {
        // Vault Proxy can require this header.
        Map<String, String> headers = new HashMap<>(Map.of("X-Vault-Request", "true"));
        if (!used.isEmpty()) {
            headers.put("X-Vault-Token", used);
        }
        String namespace = connection.vaultNamespace();
        if (namespace != null && !namespace.isEmpty()) {
            headers.put("X-Vault-Namespace", namespace);
        }
        return http.send(http.uri("v1/" + path), headers, body == null ? null : StoreHttp.json(body));
    }

    private StoreReadException failure(Response response, String path, String used,
            @Nullable Map<String, String> body) {
        String error = error(response);
        if (response.status() == 503 && error.contains("sealed")) {
            return http.failure(Cause.SEALED, "is sealed");
        }
        if (response.status() == 403) {
            return http.failure(Cause.DENIED, "denies access to " + path + "; check the policy of Roster's token");
        }
        String reason = reason(response, used, body);
        if ((response.status() == 404 && response.json().isObject())
                || error.matches("unknown role.*|.*key not found")) {
            return http.failure(Cause.NOT_FOUND, "has nothing at " + path + ", or it was deleted" + reason);
        }
        return http.failure(response.cause(), "responded with " + response + " for " + path + reason);
    }

    private static String reason(Response response, String used, @Nullable Map<String, String> body) {
        List<String> secrets = new ArrayList<>(List.of(used));
        if (body != null) {
            SECRET_FIELDS.forEach(field -> secrets.add(body.getOrDefault(field, "")));
        }
        return StoreHttp.reason(error(response), secrets);
    }

    private static String error(Response response) {
        return response.json().path("errors").path(0).asString("");
    }
}
