package dev.roster.server.security;

import dev.roster.server.platform.Pause;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AccessException.UndecidedException;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.security.LoginThrottle.Attempt;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates directory users by name and password. A Roster user takes precedence; a directory user with the same
 * name adds the directory's name: {@code eve@corp}. Login rate limiting applies as for Roster users, which also
 * protects the directory. Thread-safe.
 */
public final class DirectoryAuthenticator implements Authenticator {

    /** Concurrent checks. They mostly wait for the directory, and do not use the permits of Roster users. */
    private static final int PERMITS = 16;

    /** The first part of Active Directory's {@code DOMAIN\name}. */
    private static final Pattern DOMAIN = Pattern.compile("^[a-z0-9][a-z0-9._-]{0,62}\\\\");

    private static final Pattern SPACES = Pattern.compile(" +");

    /** Directories ignore some of these characters in a name (RFC 4518). */
    private static final Pattern IGNORED = Pattern.compile("[ \\p{M}]");

    private final Authenticator own;
    private final Directory directory;
    private final Store store;
    private final CallerResolver callers;
    private final AuditLog audit;
    private final VerifiedPasswords<Person> verified;
    private final LoginThrottle pace;
    private final PasswordHashLimiter turns;
    private final BooleanSupplier hasUsers;

    /**
     * Creates the authenticator.
     *
     * @param own authenticates Roster's users and tokens
     * @param hasUsers false until the store has the data from before this start
     */
    public DirectoryAuthenticator(Authenticator own, Directory directory, Store store, CallerResolver callers,
            AuditLog audit,
            SecureRandom random, InstantSource clock, Pause pause, BooleanSupplier hasUsers) {
        this.own = own;
        this.directory = directory;
        this.store = store;
        this.callers = callers;
        this.audit = audit;
        this.verified = new VerifiedPasswords<>(random, clock);
        this.pace = new LoginThrottle(clock);
        this.turns = new PasswordHashLimiter(PERMITS, pause);
        this.hasUsers = hasUsers;
    }

    @Override
    public Optional<Caller> withoutCredentials(String address) {
        return own.withoutCredentials(address);
    }

    @Override
    public Optional<Caller> known(Credentials credentials, String address) {
        Credentials.Password there = there(credentials);
        return there == null ? own.known(credentials, address) : knownThere(there, address);
    }

    @Override
    public Caller authenticate(Credentials credentials, String address) {
        Credentials.Password there = there(credentials);
        if (there == null) {
            return own.authenticate(credentials, address);
        }
        Optional<Caller> known = knownThere(there, address);
        if (known.isPresent()) {
            return known.get();
        }
        // It may be a Roster user that was just created on another member.
        boolean decides = catchUp();
        if (there(credentials) == null) {
            return own.authenticate(credentials, address);
        }
        Attempt attempt = new Attempt(IGNORED.matcher(withoutDomain(there.user())).replaceAll(""),
                LoginThrottle.network(address));
        boolean hadTurn = turns.await(pace, attempt);
        return turns.take(pace, attempt, hadTurn, () -> knownThere(there, address),
                () -> ask(there, attempt, address, decides));
    }

    /** Brings the replica up to date; returns whether a missing user is then certain not to exist. */
    private boolean catchUp() {
        try {
            Outcome.await(store.linearizableView());
            return hasUsers.getAsBoolean();
        } catch (StoreException e) {
            return false;
        }
    }

    private Caller ask(Credentials.Password there, Attempt attempt, String address, boolean decides) {
        Optional<Person> found = directory.find(there.user(), there.password());
        if (found.isEmpty()) {
            pace.failed(attempt);
            if (!decides) {
                throw UndecidedException.withoutLeader();
            }
            audit.refused(there.user() + '@' + directory.name(), address, "unauthenticated");
            throw new UnauthenticatedException("Incorrect name or password");
        }
        pace.succeeded(attempt);
        verified.add(there, found.get(), found.get().end());
        return caller(found.get(), address).orElseThrow();
    }

    private Optional<Caller> knownThere(Credentials.Password there, String address) {
        return verified.find(there).filter(person -> !hasLeft(person)).flatMap(person -> caller(person, address));
    }

    private boolean hasLeft(Person person) {
        return Optional.ofNullable(person.origin())
                .flatMap(origin -> StoredAccounts.find(store.view(), Account.id(origin)))
                .map(Account::leftAt).isPresent();
    }

    private Optional<Caller> caller(Person person, String address) {
        return callers.findCaller(store.view(), person, Caller.Means.PASSWORD, address);
    }

    private static String withoutDomain(String name) {
        return DOMAIN.matcher(name).replaceFirst("");
    }

    /** Returns the credentials for the directory, with the name normalized; null if they are for Roster. */
    private Credentials.@Nullable Password there(Credentials credentials) {
        if (!(credentials instanceof Credentials.Password password)) {
            return null;
        }
        // Directories accept several forms of a name; normalize, so that variants cannot evade rate limiting.
        String name = SPACES.matcher(Account.fold(password.user())).replaceAll(" ").strip();
        if (!PersonNames.isValid(withoutDomain(name))) {
            return null;
        }
        String suffix = '@' + directory.name();
        if (name.endsWith(suffix)) {
            return new Credentials.Password(name.substring(0, name.length() - suffix.length()), password.password());
        }
        boolean isUser = StoredUser.findByLogin(store.view(), password.user()).isPresent();
        return isUser ? null : new Credentials.Password(name, password.password());
    }
}
