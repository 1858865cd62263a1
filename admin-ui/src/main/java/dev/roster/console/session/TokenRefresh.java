package dev.roster.console.session;

import dev.roster.api.security.Identity;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.AccessToken;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.provider.ProviderException;
import dev.roster.console.provider.ProviderTokens;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refreshes the provider's tokens of a session before they expire. A provider may take a refresh token only once, so
 * one request of one process does it, and the others use the present token or wait.
 */
final class TokenRefresh {
    private static final Logger log = LoggerFactory.getLogger(TokenRefresh.class);
    private static final Duration POLL = Duration.ofMillis(200);

    /** Together longer than the server keeps the lock of a process that has died. */
    private static final int MAX_POLLS = 100;

    /** Cache key: the end of the tokens that this process has failed to refresh. */
    private static final String FAILED = TokenRefresh.class.getName();

    private final UnaryOperator<ProviderTokens> provider;
    private final Sessions sessions;
    private final Gateway gateway;
    private final InstantSource clock;
    private final Consumer<Duration> sleep;

    /** @param provider returns the next tokens, or throws {@link ProviderException} */
    TokenRefresh(UnaryOperator<ProviderTokens> provider, Sessions sessions, Gateway gateway, InstantSource clock,
            Consumer<Duration> sleep) {
        this.provider = provider;
        this.sessions = sessions;
        this.gateway = gateway;
        this.clock = clock;
        this.sleep = sleep;
    }

    /**
     * Returns the data of a session with these tokens.
     *
     * @throws GatewayException if the server does not accept them
     */
    static SessionData signedIn(ProviderTokens tokens, Gateway gateway) {
        AccessToken token = new AccessToken(tokens.bearer());
        Identity identity = gateway.api(token).ask(ApiCall.get("/identity"), Identity.class);
        return new SessionData(new ConsoleUser(identity.name(), identity.role(), null, token), tokens);
    }

    /**
     * Returns whether the session has a valid token now. If the provider denies one, the session is ended.
     *
     * @throws ProviderException.Away if the token has expired and the provider is unreachable; the session is kept
     */
    boolean keepValid(ConsoleSession session) {
        for (int polls = 0; polls < MAX_POLLS; polls++) {
            ProviderTokens tokens = session.copy().data().provider();
            if (tokens == null || !tokens.areOld(clock.instant())) {
                return true;
            }
            if (tokens.refresh() == null) {
                return isValid(tokens) || end(session);
            }
            if (session.refreshing().tryLock()) {
                try {
                    if (!tokens.equals(session.copy().data().provider())) {
                        continue;
                    }
                    if (sessions.lock(session)) {
                        return refresh(session, tokens) || end(session);
                    }
                } finally {
                    session.refreshing().unlock();
                }
            }
            if (isValid(tokens)) {
                return true;
            }
            // A failed refresh leaves the lock to expire, which is not worth waiting for.
            if (tokens.end().equals(session.cache().get(FAILED))) {
                break;
            }
            sleep.accept(POLL);
            if (sessions.find(session.secret()).isEmpty()) {
                return false;
            }
        }
        throw new ProviderException.Away("the tokens have expired and could not be refreshed yet", null);
    }

    private boolean refresh(ConsoleSession session, ProviderTokens tokens) {
        try {
            sessions.replace(session, next(session.user(), provider.apply(tokens)));
            return true;
        } catch (ProviderException e) {
            log.info("The tokens of {} were not refreshed: {}", session.user().name(), e.getMessage());
            if (e instanceof ProviderException.Refused) {
                return false;
            }
            session.cache().put(FAILED, tokens.end());
            if (!isValid(tokens)) {
                throw e;
            }
            return true;
        }
    }

    /** The role may have changed with the groups. */
    private SessionData next(ConsoleUser user, ProviderTokens tokens) {
        try {
            return signedIn(tokens, gateway);
        } catch (GatewayException e) {
            return new SessionData(new ConsoleUser(user.name(), user.role(), null, new AccessToken(tokens.bearer())),
                    tokens);
        }
    }

    private boolean isValid(ProviderTokens tokens) {
        return clock.instant().isBefore(tokens.end());
    }

    private boolean end(ConsoleSession session) {
        sessions.end(session.secret());
        return false;
    }
}
