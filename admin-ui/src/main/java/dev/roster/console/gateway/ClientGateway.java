package dev.roster.console.gateway;

import dev.roster.api.security.Identity;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.CallObserver;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterClientBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** The gateway by HTTP: one client for all users, each call with the credentials of one. */
@Component
final class ClientGateway implements Gateway, DisposableBean {
    /**
     * Longer than a server takes to say why it cannot help: it waits 8 s for a leader, and 5 s for its turn to check a password,
     * which takes long by intention.
     */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    /** A person waits: long enough for the election of a leader, not longer. */
    private static final Duration RETRY_FOR = Duration.ofSeconds(3);

    private final ServerLink link;
    private @Nullable RosterClient client;

    ClientGateway(ServerLink link) {
        this.link = link;
    }

    @Override
    public Optional<Identity> anonymous() {
        try {
            return Optional.of(Calls.answer(() -> client().security().identity()));
        } catch (RefusedException e) {
            return Optional.empty();
        }
    }

    @Override
    public IssuedToken signIn(String user, String password, Duration ttl) {
        Credentials credentials = Credentials.user(user, password);
        return Calls.answer(() -> {
            var security = client().as(() -> credentials).security();
            Identity held = security.identity();
            return security.issueToken(
                    new TokenRequest(SessionToken.DESCRIPTION, null, ttl, held.secrets(), held.secretNamespaces(),
                            null));
        });
    }

    @Override
    public Api api(String user, String password) {
        Credentials credentials = Credentials.user(user, password);
        return new Api(client().as(() -> credentials));
    }

    @Override
    public Api api(@Nullable AccessToken token) {
        Credentials credentials = token == null ? Credentials.none() : Credentials.token(token.secret());
        return new Api(client().as(() -> credentials));
    }

    @Override
    public SessionStore sessions() {
        return new ApiSessionStore(this);
    }

    /** Returns the address of the browser whose request this thread answers, empty when it does something else. */
    private static Optional<String> browser() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes request
                ? Optional.ofNullable(request.getRequest().getRemoteAddr())
                : Optional.empty();
    }

    private synchronized RosterClient client() {
        RosterClient present = client;
        if (present == null) {
            present = connect();
            present.observeCalls((call, headers) -> {
                browser().ifPresent(address -> headers.accept("X-Forwarded-For", address));
                return CallObserver.none().begin(call, headers);
            });
            client = present;
        }
        return present;
    }

    private RosterClient connect() {
        RosterClientBuilder builder = RosterClient.builder().requestTimeout(REQUEST_TIMEOUT).retryFor(RETRY_FOR);
        return switch (link) {
            case ServerLink.Own own -> builder.addresses(List.of(own.address())).httpClient(own.http()).build();
            case ServerLink.Remote remote -> {
                if (remote.tls() != null) {
                    builder.sslContext(remote.tls());
                }
                yield builder.addresses(List.of(remote.address())).build();
            }
        };
    }

    @Override
    public synchronized void destroy() {
        if (client != null) {
            client.close();
        }
    }
}
