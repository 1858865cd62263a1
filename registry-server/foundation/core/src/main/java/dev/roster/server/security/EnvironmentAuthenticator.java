package dev.roster.server.security;

import dev.roster.server.environment.DeletedEnvironments;
import java.util.Optional;

/** Leaves every caller without rights in deleted environments. That hides them from each page, list and protocol. */
public record EnvironmentAuthenticator(Authenticator others, DeletedEnvironments deleted) implements Authenticator {
    @Override
    public Caller authenticate(Credentials credentials, String address) {
        return others.authenticate(credentials, address).without(deleted);
    }

    @Override
    public Optional<Caller> known(Credentials credentials, String address) {
        return others.known(credentials, address).map(caller -> caller.without(deleted));
    }

    @Override
    public Optional<Caller> withoutCredentials(String address) {
        return others.withoutCredentials(address).map(caller -> caller.without(deleted));
    }
}
