package dev.roster.server.secretstore;

import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreConnection.Auth;
import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.reference.StoreReadException;
import dev.roster.server.lockout.RejectedSignIns;
import dev.roster.server.secretstore.StoreHttp.Response;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Calls Vault or OpenBao with a token, which it renews at half of its lifetime and replaces when it must. Thread-safe.
 *
 * <p>Spring Vault's {@code LifecycleAwareSessionManager} is not used. It signs in again at each call after a rejection,
 * which locks an AppRole role, and it does not tell a revoked token from a denied path. Handling those is most of this class.
 */
final class VaultSession {
    /** Between attempts to sign in or renew, so that a round of 100 secrets does not try 100 times. */
    private static final Duration RETRY = Duration.ofSeconds(5);
    static final String LOOKUP = "auth/token/lookup-self";
    private static final String RENEW = "auth/token/renew-self";
    private static final int MAX_DENIED = 2000;
    private static final Logger log = LoggerFactory.getLogger(VaultSession.class);
    private static final Set<String> SECRET_FIELDS = Set.of("secret_id", "jwt", "plaintext");

    private final StoreHttp http;
    private final StoreConnection connection;
    private final Supplier<String> credential;
    private final RejectedSignIns rejections;
    private final InstantSource clock;

    /** Paths that a new token was denied too. Without the policy {@code default}, a lookup cannot show that a token is valid. */
    private final Set<String> denied = ConcurrentHashMap.newKeySet();
    private volatile String roleName = "";
    private volatile Optional<Instant> end = Optional.empty();

    /** Guards the fields below. */
    private final ReentrantLock lock = new ReentrantLock();
    private String token = "";
    private long lifetimeSeconds;
    private Instant leaseEnd = Instant.MAX;
    private Instant renewAt = Instant.MAX;
    private String rejection = "";
    private Instant signInAt = Instant.MIN;

    /** @param credential the token, secret id or service account token; asked again for each sign-in */
    VaultSession(StoreHttp http, StoreConnection connection, Supplier<String> credential, RejectedSignIns rejections,
            InstantSource clock) {
        this.http = http;
        this.connection = connection;
        this.credential = credential;
        this.rejections = rejections;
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
        if (response.status() == 403 && isInvalid(used, path, response)) {
            String next = token(used);
            if (next.equals(used)) {
                throw http.failure(Cause.UNAUTHENTICATED,
                        "rejects the token: it has expired, was revoked, or lacks the policy 'default'");
            }
            used = next;
            response = send(path, used, body);
            if (response.status() == 403 && denied.size() < MAX_DENIED) {
                denied.add(path);
            }
        }
        if (!response.isOk()) {
            throw failure(response, path, used, body);
        }
        denied.remove(path);
        return response.json().path("data");
    }

    /** Like {@link #call}, for a request that Roster's policy need not allow. A denial never replaces the token. */
    JsonNode ask(String path, @Nullable Map<String, String> body) {
        String used = token("");
        Response response = send(path, used, body);
        if (!response.isOk()) {
            throw failure(response, path, used, body);
        }
        return response.json().path("data");
    }

    /** Returns the name of the AppRole role, which only a sign-in reveals. */
    String roleName() {
        var _ = token("");
        return roleName;
    }

    /** Returns when the token expires, if it has turned out that it can be neither renewed further nor replaced. */
    Optional<Instant> end() {
        return end;
    }

    private boolean isInvalid(String used, String path, Response denial) {
        // Only newer releases of Vault report this.
        if (error(denial).contains("invalid token")) {
            return true;
        }
        if (denied.contains(path) || denied.size() >= MAX_DENIED) {
            return false;
        }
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
                    end = Optional.empty();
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
        Response response = send(RENEW, token, Map.of());
        if (!response.isOk() && response.status() != 400 && response.status() != 403) {
            throw failure(response, RENEW, token, null);
        }
        // It is 0 if the token is not renewable, and shrinks near the token's maximum lifetime.
        long seconds = leaseSeconds(response);
        if (seconds > 0) {
            leaseEnd = clock.instant().plusSeconds(seconds);
        }
        if (hasGivenToken()) {
            if (response.json().path("warnings").toString().contains("TTL value is capped")) {
                noteEnd(leaseEnd);
            }
            scheduleRenewal(seconds);
        } else if (seconds > lifetimeSeconds / 2) {
            scheduleRenewal(seconds);
        } else {
            replace();
        }
    }

    /** The present token still works for a while, which is the time to replace a rejected credential. */
    private void replace() {
        try {
            signIn();
        } catch (StoreReadException e) {
            if (e.kind() == Cause.UNAUTHENTICATED && !leaseEnd.equals(Instant.MAX)) {
                noteEnd(leaseEnd);
            }
            throw e;
        }
    }

    private void noteEnd(Instant at) {
        if (end.isEmpty()) {
            log.warn("Roster's token for Vault at {} expires at {}, and can be neither renewed further nor replaced."
                    + " Give Roster a new credential before then", connection.address(),
                    at.truncatedTo(ChronoUnit.SECONDS));
        }
        end = Optional.of(at);
    }

    private void signIn() {
        String role = Objects.requireNonNull(connection.role());
        Response response = connection.auth() == Auth.APPROLE
                ? logInByAppRole(role, credential.get())
                : logIn(Map.of("role", role, "jwt", credential.get()), _ -> {});
        JsonNode auth = response.json().path("auth");
        token = http.text(auth, "client_token");
        roleName = auth.path("metadata").path("role_name").asString("");
        lifetimeSeconds = leaseSeconds(response);
        leaseEnd = lifetimeSeconds > 0 ? clock.instant().plusSeconds(lifetimeSeconds) : Instant.MAX;
        end = Optional.empty();
        scheduleRenewal(lifetimeSeconds);
    }

    /** Of the auth methods that Roster supports, only this one has a lockout. */
    private Response logInByAppRole(String role, String secretId) {
        String account = connection.address() + ' ' + connection.vaultNamespace() + ' ' + connection.authMount() + ' '
                + role;
        Lock turn = rejections.lockOf(account);
        http.lock(turn);
        try {
            Optional<String> pause = rejections.findPause(account, secretId);
            if (pause.isPresent()) {
                throw http.failure(Cause.UNAUTHENTICATED, pause.get());
            }
            Response response = logIn(Map.of("role_id", role, "secret_id", secretId),
                    reason -> rejections.noteRejection(account, secretId, reason));
            rejections.noteSuccess(account);
            return response;
        } finally {
            turn.unlock();
        }
    }

    /** @param invalid gets the reason if Vault rejects the credential itself. A role that is locked gives 403, which does not count. */
    private Response logIn(Map<String, String> body, Consumer<String> invalid) {
        if (clock.instant().isBefore(signInAt)) {
            throw http.failure(Cause.UNAUTHENTICATED, rejection);
        }
        String path = "auth/" + connection.authMount() + "/login";
        Response response = send(path, "", body);
        if (Set.of(400, 401, 403, 404).contains(response.status())) {
            rejection = "rejects the sign-in at " + path + reason(response, "", body);
            signInAt = clock.instant().plus(RETRY);
            if (response.status() == 400) {
                invalid.accept(rejection);
            }
            throw http.failure(Cause.UNAUTHENTICATED, rejection);
        }
        if (!response.isOk()) {
            throw failure(response, path, "", body);
        }
        return response;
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
        // A repeated sign-in could leave a token behind, or count as another failure.
        return http.send(http.uri("v1/" + path), headers, body == null ? null : StoreHttp.json(body), !used.isEmpty());
    }

    private StoreReadException failure(Response response, String path, String used,
            @Nullable Map<String, String> body) {
        if (response.isThrottled()) {
            return http.throttled();
        }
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
