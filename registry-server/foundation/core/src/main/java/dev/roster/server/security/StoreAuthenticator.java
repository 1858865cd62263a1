package dev.roster.server.security;

import dev.roster.server.platform.Pause;
import dev.roster.server.security.AccessException.TooManyAttemptsException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AccessException.UndecidedException;
import dev.roster.server.security.LoginThrottle.Attempt;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates against the {@link Users} and {@link Tokens} in the local replica. A miss is retried with a
 * linearizable view, since the entry may have just been created on another member. Without a leader, or before any user
 * exists, known callers are accepted and all others are {@linkplain UndecidedException undecided}.
 *
 * <p>Password checks are expensive, so only {@code permits} run at once, and fewer per address. Correct passwords are
 * cached; wrong ones are {@linkplain LoginThrottle rate limited}. The correct password always works, possibly after a
 * delay.
 */
public final class StoreAuthenticator implements Authenticator {

    private final Store store;
    private final CallerResolver callers;
    private final PasswordHasher hasher;
    private final AuditLog audit;
    private final VerifiedPasswords<Revision> verified;
    private final LoginThrottle pace;
    /** Throttles undecided attempts separately: they slow guessing during an outage, but no login afterwards. */
    private final LoginThrottle undecided;
    private final PasswordHashLimiter turns;
    private final BooleanSupplier hasUsers;

    /**
     * Creates an authenticator.
     *
     * @param pause sleeps the calling thread
     * @param permits the number of concurrent password checks, 1 or more
     * @param hasUsers false until the store has the data from before this start, or the first admin
     */
    public StoreAuthenticator(Store store, CallerResolver callers, PasswordHasher hasher, AuditLog audit,
            SecureRandom random,
            InstantSource clock, Pause pause, int permits, BooleanSupplier hasUsers) {
        this.store = store;
        this.callers = callers;
        this.hasher = hasher;
        this.audit = audit;
        this.verified = new VerifiedPasswords<>(random, clock);
        this.pace = new LoginThrottle(clock);
        this.undecided = new LoginThrottle(clock);
        this.hasUsers = hasUsers;
        this.turns = new PasswordHashLimiter(permits, pause);
    }

    @Override
    public Optional<Caller> withoutCredentials(String address) {
        return Optional.empty();
    }

    @Override
    public Caller authenticate(Credentials credentials, String address) {
        return switch (credentials) {
            case Credentials.Bearer bearer -> byToken(bearer, address);
            case Credentials.Password password -> byPassword(password, address);
            case Credentials.Renewal _ -> throw unknownToken();
            case Credentials.Certificate _ ->
                throw new UnauthenticatedException("Client certificate authentication is not configured");
        };
    }

    @Override
    public Optional<Caller> known(Credentials credentials, String address) {
        return switch (credentials) {
            case Credentials.Bearer bearer -> TokenSecret.parse(bearer.secret())
                    .flatMap(secret -> callers.findCaller(store.view(), secret, address));
            case Credentials.Password password -> knownByPassword(password, address);
            case Credentials.Certificate _,Credentials.Renewal _ -> Optional.empty();
        };
    }

    private Optional<Caller> knownByPassword(Credentials.Password credentials, String address) {
        ReadView view = store.view();
        StoredUser known = find(view, credentials);
        return known != null && verified.contains(credentials, known.modified())
                ? Optional.of(callers.callerOf(view, known, address))
                : Optional.empty();
    }

    private Caller byToken(Credentials.Bearer bearer, String address) {
        TokenSecret secret = TokenSecret.parse(bearer.secret()).orElseThrow(StoreAuthenticator::unknownToken);
        Optional<Caller> known = callers.findCaller(store.view(), secret, address);
        if (known.isPresent()) {
            return known.get();
        }
        boolean decides = catchUp();
        return callers.findCaller(store.view(), secret, address)
                .orElseThrow(() -> decides ? unknownToken() : UndecidedException.withoutLeader());
    }

    private static AccessException unknownToken() {
        return new UnauthenticatedException("The token is unknown, expired or revoked");
    }

    private Caller byPassword(Credentials.Password credentials, String address) {
        Optional<Caller> known = knownByPassword(credentials, address);
        if (known.isPresent()) {
            return known.get();
        }
        Attempt attempt = Attempt.of(credentials, address);
        boolean hadTurn = turns.await(pace, attempt);
        // Catch up before taking a permit, since it may take long.
        if (catchUp()) {
            return inTurn(credentials, attempt, address, pace, hadTurn);
        }
        try {
            return inTurn(credentials, attempt, address, undecided, turns.await(undecided, attempt));
        } catch (TooManyAttemptsException e) {
            throw UndecidedException.withoutLeader();
        }
    }

    /** Re-checks the cache, so that a burst of requests with one password is hashed once. */
    private Caller inTurn(Credentials.Password credentials, Attempt attempt, String address, LoginThrottle counted,
            boolean hadTurn) {
        return turns.take(counted, attempt, hadTurn, () -> knownByPassword(credentials, address),
                () -> verify(credentials, attempt, address, counted));
    }

    private Caller verify(Credentials.Password credentials, Attempt attempt, String address, LoginThrottle counted) {
        ReadView view = store.view();
        StoredUser user = find(view, credentials);
        if (hasher.matches(credentials.password(), user == null ? null : user.password()) && user != null) {
            counted.succeeded(attempt);
            verified.add(credentials, user.modified());
            return callers.callerOf(view, user, address);
        }
        counted.failed(attempt);
        if (counted == undecided) {
            throw UndecidedException.withoutLeader();
        }
        audit.refused(credentials.user(), address, "unauthenticated");
        throw new UnauthenticatedException("Incorrect name or password");
    }

    private static @Nullable StoredUser find(ReadView view, Credentials.Password credentials) {
        return credentials.password().length() <= PasswordHasher.MAX_CHARACTERS
                ? StoredUser.findByLogin(view, credentials.user()).orElse(null)
                : null;
    }

    /** Brings the replica up to date; returns whether a missing user or token is then certain not to exist. */
    private boolean catchUp() {
        try {
            Outcome.await(store.linearizableView());
            return hasUsers.getAsBoolean();
        } catch (StoreException e) {
            return false;
        }
    }
}
