package dev.roster.console.fake;

import dev.roster.api.security.Identity;
import dev.roster.api.security.IssuedToken;
import dev.roster.console.gateway.AccessToken;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.SessionStore;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Leads to another server for each test, so that tests can share an application. */
final class ReplaceableGateway implements Gateway {
    private volatile Gateway present;

    void replace(Gateway gateway) {
        present = gateway;
    }

    @Override
    public Optional<Identity> anonymous() {
        return present.anonymous();
    }

    @Override
    public IssuedToken signIn(String user, String password, Duration ttl) {
        return present.signIn(user, password, ttl);
    }

    @Override
    public Api api(@Nullable AccessToken token) {
        return present.api(token);
    }

    @Override
    public Api api(String user, String password) {
        return present.api(user, password);
    }

    @Override
    public SessionStore sessions() {
        return present.sessions();
    }
}
