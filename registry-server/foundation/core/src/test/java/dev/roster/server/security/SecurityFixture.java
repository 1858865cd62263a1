package dev.roster.server.security;

import dev.roster.server.store.Store;
import dev.roster.server.store.state.LocalReplicator;
import dev.roster.server.store.state.ReplicatedStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** A store of one member on the test's own thread, a clock that the test sets, and hashes that are quick. */
public final class SecurityFixture implements InstantSource {
    public static final String PASSWORD = "correct horse battery";
    public static final Caller ADMIN = new Caller("root", Role.ADMIN, Caller.Means.PASSWORD, "192.0.2.1", null);

    private Instant now = Instant.parse("2026-11-21T10:00:00Z");

    final SecureRandom random = new SecureRandom();
    public final Store store = new ReplicatedStore(new LocalReplicator(Runnable::run, this), Runnable::run);
    final PasswordHasher hasher = new PasswordHasher(random, 1000);
    public final Users users = new Users(store, hasher, this);
    final MeterRegistry meters = new SimpleMeterRegistry();
    final UsedTokens used = new UsedTokens(store, this, meters);
    final Tokens tokens = new Tokens(store, random, this);
    final CallerResolver callers = new CallerResolver(store, this, used);
    final StoreAuthenticator authenticator = new StoreAuthenticator(store, callers, hasher, new AuditLog(), random,
            this,
            this::advance, 1, () -> true);

    @Override
    public Instant instant() {
        return now;
    }

    void advance(Duration time) {
        now = now.plus(time);
    }

    public User user(String name, Role role) {
        return users.put(ADMIN, new UserName(name), role, PASSWORD).user();
    }

    public Caller logIn(String name, String password) {
        return logIn(name, password, "192.0.2.7");
    }

    Caller logIn(String name, String password, String address) {
        return authenticator.authenticate(new Credentials.Password(name, password), address);
    }

    Caller show(String secret) {
        return authenticator.authenticate(new Credentials.Bearer(secret), "192.0.2.7");
    }

    Tokens.Issued token(Caller caller, @Nullable Role role, @Nullable Duration ttl) {
        return tokens.issue(caller, "a test", role, ttl);
    }
}
