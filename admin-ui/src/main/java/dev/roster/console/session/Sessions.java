package dev.roster.console.session;

import dev.roster.api.security.ConsoleSessionRequest;
import dev.roster.api.security.ConsoleSessionState;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.AccessToken;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.gateway.ServerAwayException;
import dev.roster.console.session.ConsoleSession.Copy;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, finds and ends sessions. The server decides whether a session exists. This process keeps a copy for when the
 * server cannot be asked, and the only copy if the server cannot store it. Thread-safe.
 */
final class Sessions {
    private static final Logger log = LoggerFactory.getLogger(Sessions.class);

    /** Bounds the sign-outs that wait for the server, since any client can send one with a made-up cookie. */
    private static final int MAX_CLOSING = 10_000;

    private final Gateway gateway;
    private final Duration timeout;
    private final InstantSource clock;
    private final SecureRandom random;
    private final Map<String, ConsoleSession> copies = new ConcurrentHashMap<>();

    /** Handles of sessions that have ended here and not yet on the server. */
    private final Set<String> closing = ConcurrentHashMap.newKeySet();

    /** Whom the server last took a caller without credentials for. */
    private volatile @Nullable ConsoleUser anonymous;

    Sessions(Gateway gateway, Duration timeout, InstantSource clock, SecureRandom random) {
        this.gateway = gateway;
        this.timeout = timeout;
        this.clock = clock;
        this.random = random;
    }

    Optional<SessionSecret> parse(String cookie) {
        return SessionSecret.parse(cookie, random);
    }

    ConsoleSession open(SessionData data) {
        AccessToken token = data.user().token();
        SessionSecret secret = SessionSecret.random(token == null, random);
        if (token == null) {
            anonymous = data.user();
            return anonymousSession(secret, data.user());
        }
        ConsoleSession session = new ConsoleSession(secret, new Copy(data, ConsoleSession.LOCAL, true),
                clock.instant());
        save(session);
        copies.put(secret.id(), session);
        return session;
    }

    /**
     * Returns the session of a cookie, and notes the use.
     *
     * @throws GatewayException if the server cannot tell, or is away and this process has no copy
     */
    Optional<ConsoleSession> find(SessionSecret secret) {
        if (secret.isAnonymous()) {
            return anonymous().map(user -> anonymousSession(secret, user));
        }
        Optional<ConsoleSession> found = closing.contains(secret.handle()) ? Optional.empty() : lookUp(secret);
        found.ifPresent(session -> session.use(clock.instant()));
        return found;
    }

    private Optional<ConsoleSession> lookUp(SessionSecret secret) {
        Optional<ConsoleSession> known = Optional.ofNullable(copies.get(secret.id())).filter(copy -> !isIdle(copy));
        if (known.isPresent() && known.get().copy().version() == ConsoleSession.LOCAL) {
            return known;
        }
        Optional<ConsoleSessionState> stored;
        try {
            stored = gateway.sessions().find(secret.handle());
        } catch (ServerAwayException e) {
            return Optional.of(known.orElseThrow(() -> e));
        } catch (RefusedException e) {
            // A member that has the session answers without a quorum, so this may be one that has ended.
            if (isTemporary(e)) {
                throw e;
            }
            // A proxy may have rejected the lookup. The server revokes the token of a session that has ended.
            return known.filter(session -> session.user().tokenId() != null);
        }
        Optional<Copy> copy = stored.flatMap(
                state -> SessionData.decrypt(secret, state.data()).map(data -> new Copy(data, state.version(), false)));
        if (copy.isEmpty()) {
            known.ifPresent(_ -> copies.remove(secret.id()));
            return Optional.empty();
        }
        ConsoleSession session = copies.computeIfAbsent(secret.id(),
                _ -> new ConsoleSession(secret, copy.get(), clock.instant()));
        session.update(copy.get());
        return Optional.of(session);
    }

    private Optional<ConsoleUser> anonymous() {
        try {
            anonymous = gateway.anonymous()
                    .map(identity -> new ConsoleUser(identity.name(), identity.role(), null, null)).orElse(null);
        } catch (GatewayException e) {
            if (anonymous == null) {
                throw e;
            }
        }
        return Optional.ofNullable(anonymous);
    }

    /** Returns whether this process may refresh the provider's tokens. Without an answer it may, or the session would end. */
    boolean lock(ConsoleSession session) {
        Copy copy = session.copy();
        try {
            return copy.version() == ConsoleSession.LOCAL || copy.unsaved()
                    || gateway.sessions().lock(session.secret().handle(), copy.version());
        } catch (GatewayException e) {
            return true;
        }
    }

    /** Replaces a session's data. What the server does not take now, {@link #maintain} offers again. */
    void replace(ConsoleSession session, SessionData data) {
        session.update(new Copy(data, session.copy().version(), true));
        save(session);
    }

    private void save(ConsoleSession session) {
        Copy copy = session.copy();
        if (!copy.unsaved()) {
            return;
        }
        AccessToken token = Objects.requireNonNull(copy.data().user().token());
        String handle = session.secret().handle();
        boolean isNew = copy.version() == ConsoleSession.LOCAL;
        try {
            if (isNew) {
                gateway.sessions().open(token, handle, request(session.secret(), copy.data()));
            } else {
                gateway.sessions().replace(token, handle, copy.version(), request(session.secret(), copy.data()));
            }
            session.update(new Copy(copy.data(), copy.version() + 1, false));
        } catch (GatewayException e) {
            // The access token may have expired while it waited. The refresh token in this copy is the only valid one.
            if (isTemporary(e) || (!isNew && e instanceof RefusedException refused && refused.status() == 401)) {
                log.debug("The session of {} is not stored yet: {}", copy.data().user().name(), e.getMessage());
            } else if (isNew) {
                keepUnlessStored(session, e);
            } else {
                log.info("The new tokens of {} were not stored: {}", copy.data().user().name(), e.getMessage());
                copies.remove(session.id());
            }
        }
    }

    /** The server also refuses a new session if an earlier attempt, whose outcome was unknown, has stored it. */
    private void keepUnlessStored(ConsoleSession session, GatewayException refusal) {
        SessionData data = session.copy().data();
        try {
            Optional<ConsoleSessionState> stored = gateway.sessions().find(session.secret().handle());
            if (stored.isPresent()) {
                session.update(new Copy(data, 1, true));
                return;
            }
        } catch (GatewayException e) {
            if (isTemporary(e)) {
                return;
            }
        }
        log.warn("The session of {} works only in this process, because the server does not store it: {}",
                data.user().name(), refusal.getMessage());
        session.keepLocal();
    }

    /** Ends a session: here at once, and everywhere as soon as the server can be reached. */
    void end(SessionSecret secret) {
        if (secret.isAnonymous()) {
            return;
        }
        ConsoleSession session = copies.remove(secret.id());
        if (session != null || closing.size() < MAX_CLOSING) {
            closing.add(secret.handle());
        }
        boolean closed = close(secret.handle());
        if (session != null && (!closed || session.copy().version() == ConsoleSession.LOCAL)) {
            revoke(session.user());
        }
    }

    /** Returns whether the server has confirmed it. */
    private boolean close(String handle) {
        try {
            gateway.sessions().close(handle);
            closing.remove(handle);
            return true;
        } catch (GatewayException e) {
            if (!isTemporary(e)) {
                closing.remove(handle);
            }
            return false;
        }
    }

    /** A token that cannot be revoked expires within {@link SignInProvider#TOKEN_TTL}. */
    private void revoke(ConsoleUser user) {
        if (user.tokenId() == null) {
            return;
        }
        try {
            gateway.api(user.token()).tell(ApiCall.delete("/tokens/current"));
        } catch (GatewayException e) {
            log.info("The token {} of {} could not be revoked: {}", user.tokenId(), user.name(), e.getMessage());
        }
    }

    /** Drops idle copies, and repeats what the server has not confirmed. */
    void maintain() {
        for (String handle : closing) {
            if (!close(handle)) {
                break;
            }
        }
        for (ConsoleSession session : List.copyOf(copies.values())) {
            if (isIdle(session)) {
                copies.remove(session.id());
                if (session.copy().version() == ConsoleSession.LOCAL) {
                    revoke(session.user());
                }
            } else if (session.refreshing().tryLock()) {
                try {
                    save(session);
                } finally {
                    session.refreshing().unlock();
                }
            }
        }
    }

    private ConsoleSession anonymousSession(SessionSecret secret, ConsoleUser user) {
        return new ConsoleSession(secret, new Copy(new SessionData(user, null), ConsoleSession.LOCAL, false),
                clock.instant());
    }

    private ConsoleSessionRequest request(SessionSecret secret, SessionData data) {
        return new ConsoleSessionRequest(data.encrypt(secret), timeout);
    }

    private boolean isIdle(ConsoleSession session) {
        Instant end = session.used().plus(timeout);
        return !clock.instant().isBefore(end);
    }

    private static boolean isTemporary(GatewayException failure) {
        return !(failure instanceof RefusedException refused) || refused.status() >= 500 || refused.status() == 429;
    }
}
