package dev.roster.cli.connection;

import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Terminal;
import dev.roster.client.Credentials;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The bearer token of a single sign-on, refreshed when a request needs it. Commands refresh under the lock of the
 * contexts, because a provider that rotates refresh tokens may end the login if one is used twice. Thread-safe.
 */
final class RefreshingCredentials implements Supplier<Credentials> {
    private static final long RETRY_SECONDS = 10;
    private static final String ENDED = "invalid_grant";

    private final Terminal terminal;
    private final String name;
    private Contexts.Context context;
    private @Nullable ProviderFailure failure;
    private long retryAt;

    RefreshingCredentials(Terminal terminal, String name, Contexts.Context context) {
        this.terminal = terminal;
        this.name = name;
        this.context = context;
    }

    @Override
    public synchronized Credentials get() {
        if (isDue(session()) && now() >= retryAt) {
            try {
                long asked = now();
                context = refreshUninterruptibly();
                failure = asked < session().expiresAt()
                        ? null
                        : new ProviderFailure(
                                "Your login has expired, and the identity provider has issued no new ID token.", ENDED);
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof ProviderFailure cause)) {
                    throw e;
                }
                failure = cause;
                retryAt = now() + RETRY_SECONDS;
            }
        }
        ProviderFailure last = failure;
        if (last != null && (last.isRejection() || now() >= session().expiresAt())) {
            throw new ProviderFailure(last.getMessage() + (last.isRejection()
                    ? " Sign in again with 'roster login " + name + "'."
                    : " Your login is kept; try again later."), last.error());
        }
        return Credentials.token(context.token());
    }

    private ProviderSession session() {
        return Objects.requireNonNull(context.sso());
    }

    private long now() {
        return terminal.time().now().getEpochSecond();
    }

    private boolean isDue(ProviderSession session) {
        return now() >= (session.refreshToken().isEmpty() ? session.expiresAt() : session.refreshAt());
    }

    /** Neither a closing client nor Ctrl-C may come between the use of a refresh token and the saving of the next. */
    private Contexts.Context refreshUninterruptibly() {
        var result = CompletableFuture.supplyAsync(this::refresh, task -> new Thread(task, "token-refresh").start());
        Thread hook = new Thread(() -> result.handle((done, failed) -> true).join());
        unlessExiting(() -> Runtime.getRuntime().addShutdownHook(hook));
        try {
            return result.join();
        } finally {
            unlessExiting(() -> Runtime.getRuntime().removeShutdownHook(hook));
        }
    }

    private static void unlessExiting(Runnable hookChange) {
        try {
            hookChange.run();
        } catch (IllegalStateException e) {
            // The hooks are running already.
        }
    }

    private Contexts.Context refresh() {
        try {
            return Contexts.update(terminal, this::refreshed).after().get(name);
        } catch (IOException | InterruptedException e) {
            throw new ProviderFailure("The token of the context " + name + " cannot be refreshed: " + e + ".");
        } catch (Refused e) {
            throw new ProviderFailure(String.valueOf(e.getMessage()));
        }
    }

    private Contexts refreshed(Contexts all) throws InterruptedException, Refused {
        Contexts.Context saved = all.contexts().get(name);
        if (saved == null || saved.sso() == null || !saved.urls().containsAll(context.urls())) {
            throw new ProviderFailure("The context " + name + " was removed or replaced.", ENDED);
        }
        ProviderSession session = saved.sso();
        if (!isDue(session)) {
            return all;
        }
        if (session.refreshToken().isEmpty()) {
            throw new ProviderFailure("Your login has expired.", ENDED);
        }
        ProviderSession.Tokens next = session.refresh(saved.token(), terminal.time().now());
        return all.replacing(name, new Contexts.Context(saved.urls(), next.bearer(), false, saved.caFile(),
                saved.namespace(), null, next.session()));
    }
}
