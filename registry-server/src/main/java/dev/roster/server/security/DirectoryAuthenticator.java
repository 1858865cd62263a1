package dev.roster.server.security;

import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AccessException.UndecidedException;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.security.LoginThrottle.Attempt;
import dev.roster.server.security.StoreAuthenticator.Pause;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets in people of a directory by their name and password there. A name that a user of Roster has is theirs; who has the same in the
 * directory adds its name: {@code eve@corp}. Whoever guesses is slowed down as for users of Roster, so the directory is not asked more often
 * than that. May be used by any thread.
 */
public final class DirectoryAuthenticator implements Authenticator {

    /** Checks at once: they wait for the directory most of the time, and none of them takes a place of users of Roster. */
    private static final int PERMITS = 16;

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
     * Makes it.
     *
     * @param own knows users and tokens of Roster
     * @param hasUsers false until what was there before this start is in the store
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
        // It may be a user of Roster whom another member has made a moment ago.
        boolean decides = catchUp();
        if (there(credentials) == null) {
            return own.authenticate(credentials, address);
        }
        Attempt attempt = new Attempt(there.user(), LoginThrottle.network(address));
        boolean hadTurn = turns.await(pace, attempt);
        return turns.take(pace, attempt, hadTurn, () -> knownThere(there, address),
                () -> ask(there, attempt, address, decides));
    }

    /** Brings this replica up to date; tells whether whom it does not know then is no user of Roster. */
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
            throw new UnauthenticatedException("Name or password is not right");
        }
        pace.succeeded(attempt);
        verified.add(there, found.get(), found.get().end());
        return caller(found.get(), address).orElseThrow();
    }

    private Optional<Caller> knownThere(Credentials.Password there, String address) {
        return verified.find(there).flatMap(person -> caller(person, address));
    }

    private Optional<Caller> caller(Person person, String address) {
        return callers.findCaller(store.view(), person, Caller.Means.PASSWORD, address);
    }

    /** Returns what is for the directory, with the name as it is there; null for what is for Roster. */
    private Credentials.@Nullable Password there(Credentials credentials) {
        if (!(credentials instanceof Credentials.Password password)) {
            return null;
        }
        // Directories take several forms for the same name, and whoever guesses must not gain by that.
        String name = Normalizer.normalize(password.user(), Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        if (!Person.isName(name)) {
            return null;
        }
        String suffix = '@' + directory.name();
        if (name.endsWith(suffix)) {
            return new Credentials.Password(name.substring(0, name.length() - suffix.length()), password.password());
        }
        boolean isUser = UserName.isValid(password.user())
                && StoredUser.find(store.view(), new UserName(password.user())).isPresent();
        return isUser ? null : new Credentials.Password(name, password.password());
    }
}
