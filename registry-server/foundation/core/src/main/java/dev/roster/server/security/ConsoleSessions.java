package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.security.AccessException.ConsoleSessionNotFoundException;
import dev.roster.server.security.AccessException.TokenNotFoundException;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the encrypted sessions of the console, so that they work on every member. A session's handle is the credential
 * for reading, locking and ending it, because the user's token is inside the cipher text. Storing data takes that
 * token. Thread-safe; writes block on the store.
 */
public final class ConsoleSessions {

    /** Beyond either limit, a user's least recently used sessions end. */
    static final int MAX_PER_USER = 100;
    static final int MAX_BYTES_PER_USER = 256 * 1024;

    /** Room for the three tokens of a provider that lists a few hundred groups. */
    static final int MAX_DATA_CHARACTERS = 48 * 1024;

    /** For all sessions: about 40,000 with a password, or 3,000 of a provider. */
    static final long MAX_TOTAL_BYTES = 24L << 20;

    /** Above that, so that sessions can still refresh their tokens when there is no room for new ones. */
    static final long MAX_GROWN_BYTES = 32L << 20;

    /** Ends even a session that is in use all the time. */
    static final Duration MAX_AGE = Duration.ofDays(7);

    /** Longer than a console waits for a provider. */
    static final Duration LOCK_TIME = Duration.ofSeconds(15);

    /** Time for other members to store a use before the leader deletes an idle session. */
    static final Duration GRACE = Duration.ofSeconds(30);

    private static final int BYTES_BESIDE_DATA = 300;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(30);
    private static final Duration MIN_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration MAX_TIMEOUT = Duration.ofHours(12);

    /** A session's last use is stored this often in its idle timeout, not with every request. */
    private static final int WRITES_PER_TIMEOUT = 10;

    private static final Pattern HANDLE = Pattern.compile("[A-Za-z0-9_-]{43}");

    private final Store store;
    private final Tokens tokens;
    private final AuditLog audit;
    private final InstantSource clock;

    /** Uses on this member that are not stored yet. They keep a session alive while there is no quorum. */
    private final Map<Key, Instant> uses = new ConcurrentHashMap<>();

    public ConsoleSessions(Store store, Tokens tokens, AuditLog audit, InstantSource clock) {
        this.store = store;
        this.tokens = tokens;
        this.audit = audit;
        this.clock = clock;
    }

    /** The cipher text of a session, and how often it was written. */
    public record Contents(String data, long version) {}

    /** Stores a new session of the caller. If the caller uses a console token, that ends with the session. */
    public Contents open(Caller caller, @Nullable String handle, @Nullable String data, @Nullable Duration timeout) {
        Key key = key(handle);
        Instant now = clock.instant();
        var session = new StoredConsoleSession(key, new Revision(0), caller.name(), consoleToken(caller), now, now,
                checkTimeout(timeout), Instant.EPOCH, 1, checkData(data));
        List<StoredConsoleSession> all = all(store.view());
        requireRoom(all, bytes(session), MAX_TOTAL_BYTES);
        if (!commit(Compare.absent(key), session.put())) {
            throw new AccessConflictException("a console session with this handle exists; use a new random handle");
        }
        evict(all, session);
        return contents(session);
    }

    /** Returns a session, which counts as a use. Needs no quorum if this member has it. */
    public Contents read(@Nullable String handle) {
        Key key = key(handle);
        // It may have been opened on another member a moment ago.
        StoredConsoleSession session = find(store.view(), key).orElseGet(() -> current(key));
        if (isOver(session, clock.instant())) {
            throw new ConsoleSessionNotFoundException();
        }
        uses.put(key, clock.instant());
        return contents(session);
    }

    /** Replaces the data of the caller's own session, if it is at {@code version}, and unlocks it. */
    public Contents replace(Caller caller, @Nullable String handle, long version, @Nullable String data,
            @Nullable Duration timeout) {
        Key key = key(handle);
        String checked = checkData(data);
        Duration idleTimeout = checkTimeout(timeout);
        StoredConsoleSession replaced = change(key, version, session -> {
            if (!Account.of(store.view(), caller).hasName(session.user())) {
                throw new ConsoleSessionNotFoundException();
            }
            if (checked.length() > session.data().length()) {
                List<StoredConsoleSession> all = all(store.view());
                requireRoom(all, checked.length() - session.data().length(), MAX_GROWN_BYTES);
                evict(all, session.with(checked, idleTimeout));
            }
            return session.with(checked, idleTimeout);
        });
        return contents(replaced);
    }

    /** Lets one console at a time refresh the tokens of {@code version}: a provider may take a refresh token only once. */
    public void lock(@Nullable String handle, long version) {
        change(key(handle), version, session -> {
            Instant now = clock.instant();
            if (now.isBefore(session.lockedUntil())) {
                throw new AccessConflictException("the console session is locked; read it again in a moment");
            }
            return session.lockedUntil(now.plus(LOCK_TIME));
        });
    }

    /** Ends a session and revokes its token. Does nothing if there is none. */
    public void close(@Nullable String handle, String address) {
        Key key = key(handle);
        find(Outcome.await(store.linearizableView()), key).ifPresent(session -> end(session, "sign-out", address));
    }

    /** A session as admins see it. */
    public record Listed(String id, String user, Instant opened, Instant used) {}

    /**
     * Lists sessions by user, for an admin.
     *
     * @param user a name of the account whose sessions are wanted, null for all
     */
    public Slice<Listed> list(Caller caller, @Nullable String user, int limit, Slice.@Nullable Position from) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        ReadView view = Slice.view(store, from);
        Account account = user == null ? null : Account.named(view, Account.checkName("user", user));
        Stream<Listed> found = all(view).stream().filter(session -> account == null || account.hasName(session.user()))
                .map(session -> new Listed(session.id(), session.user(), session.opened(), lastUse(session)));
        return Slice.of(view, found, session -> session.user() + ' ' + session.id(), limit, from);
    }

    /** Ends the session with an id, for an admin. */
    public void revoke(Caller caller, String id) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        StoredConsoleSession session = all(Outcome.await(store.linearizableView())).stream()
                .filter(one -> one.id().equals(id))
                .findFirst().orElseThrow(ConsoleSessionNotFoundException::ofId);
        AuditContext.addToTarget("account", session.user());
        end(session, "ended-by-admin", "");
    }

    void endAll(Predicate<String> user, String reason) {
        all(Outcome.await(store.linearizableView())).stream().filter(session -> user.test(session.user()))
                .forEach(session -> end(session, reason, ""));
    }

    /** Stores the uses on this member that are due. Every member runs it. */
    public void storeUses() {
        Instant now = clock.instant();
        uses.forEach((key, time) -> {
            StoredConsoleSession session = find(store.view(), key).orElse(null);
            if (session == null || !time.isAfter(session.used())) {
                uses.remove(key, time);
            } else if (!now.isBefore(session.used().plus(session.idleTimeout().dividedBy(WRITES_PER_TIMEOUT)))
                    && commit(session.unchanged(), session.usedAt(time).put())) {
                uses.remove(key, time);
            }
        });
    }

    /** Deletes idle sessions and revokes their tokens. The leader runs it. */
    public void expire() {
        Instant before = clock.instant().minus(GRACE);
        all(store.view()).stream().filter(session -> isOver(session, before))
                .forEach(session -> end(session, "expired", ""));
    }

    /** Ends the least recently used sessions that a user has no room for beside {@code kept}. */
    private void evict(List<StoredConsoleSession> all, StoredConsoleSession kept) {
        int count = 1;
        long bytes = bytes(kept);
        for (StoredConsoleSession other : all.stream()
                .filter(one -> one.user().equals(kept.user()) && !one.key().equals(kept.key()))
                .sorted(Comparator.comparing(this::lastUse).reversed()).toList()) {
            count++;
            bytes += bytes(other);
            if (count > MAX_PER_USER || bytes > MAX_BYTES_PER_USER) {
                end(other, "too-many-sessions", "");
            }
        }
    }

    /** Revokes the token first: if the deletion then fails, a repetition still finds the session. */
    private void end(StoredConsoleSession session, String reason, String address) {
        TokenId token = session.token();
        var caller = new Caller(session.user(), Role.NONE, Caller.Means.TOKEN, address, token);
        if (token != null) {
            try {
                AuditContext.outside(() -> tokens.revoke(caller, token));
                audit.record(caller, "token.revoke", Map.of("token", token.value(), "reason", reason), AuditLog.DONE);
            } catch (TokenNotFoundException e) {
                // Revoked before, for example by a change of the password.
            }
        }
        if (AuditContext.outside(
                () -> commit(Compare.exists(session.key()), new DeleteKeys(session.key()).withoutPrevious()))
                && token == null) {
            audit.record(caller, "console-session.end", Map.of("reason", reason), AuditLog.DONE);
        }
    }

    private StoredConsoleSession change(Key key, long version, UnaryOperator<StoredConsoleSession> change) {
        while (true) {
            StoredConsoleSession session = current(key);
            if (isOver(session, clock.instant())) {
                throw new ConsoleSessionNotFoundException();
            }
            if (session.version() != version) {
                throw new AccessConflictException(
                        "the console session is at version " + session.version() + ", not " + version
                                + "; read it again");
            }
            StoredConsoleSession changed = change.apply(session);
            if (commit(session.unchanged(), changed.put())) {
                return changed;
            }
        }
    }

    private boolean commit(Compare condition, Operation operation) {
        return Outcome.await(store.commit(Txn.when(List.of(condition), operation))).succeeded();
    }

    private StoredConsoleSession current(Key key) {
        return find(Outcome.await(store.linearizableView()), key).orElseThrow(ConsoleSessionNotFoundException::new);
    }

    private static Optional<StoredConsoleSession> find(ReadView view, Key key) {
        return view.find(key).map(StoredConsoleSession::of);
    }

    private static List<StoredConsoleSession> all(ReadView view) {
        List<StoredConsoleSession> all = new ArrayList<>();
        view.scan(StoredConsoleSession.ALL, entry -> all.add(StoredConsoleSession.of(entry)));
        return all;
    }

    private Instant lastUse(StoredConsoleSession session) {
        Instant here = uses.getOrDefault(session.key(), Instant.EPOCH);
        return here.isAfter(session.used()) ? here : session.used();
    }

    private boolean isOver(StoredConsoleSession session, Instant now) {
        return !now.isBefore(lastUse(session).plus(session.idleTimeout()))
                || !now.isBefore(session.opened().plus(MAX_AGE));
    }

    private @Nullable TokenId consoleToken(Caller caller) {
        TokenId id = caller.token();
        if (caller.voucher() instanceof ExternalIdentity.Person && id == null && caller.means() == Caller.Means.TOKEN) {
            return null;
        }
        if (id == null || TokenTable.findById(store.view(), id).map(StoredToken::token).filter(
                token -> token.scope().application() == null && token.description().equals(TokenTable.SESSION))
                .isEmpty()) {
            throw new AccessConflictException("a console session needs a user's token with the description '"
                    + TokenTable.SESSION + "', or a person's token from an identity provider");
        }
        return id;
    }

    private static void requireRoom(List<StoredConsoleSession> all, int more, long limit) {
        if (more + all.stream().mapToLong(ConsoleSessions::bytes).sum() > limit) {
            throw new AccessConflictException("the " + all.size() + " console sessions take all of their "
                    + (limit >> 20) + " MiB; lower roster.console.session-timeout");
        }
    }

    private static int bytes(StoredConsoleSession session) {
        return BYTES_BESIDE_DATA + session.data().length();
    }

    private static Contents contents(StoredConsoleSession session) {
        return new Contents(session.data(), session.version());
    }

    private static Key key(@Nullable String handle) {
        if (handle == null || !HANDLE.matcher(handle).matches()) {
            throw new InvalidArgumentException("Roster-Session", null, "256 random bits in base64url, 43 characters");
        }
        return StoredConsoleSession.key(handle);
    }

    private static String checkData(@Nullable String data) {
        if (data == null || data.isEmpty() || data.length() > MAX_DATA_CHARACTERS
                || data.chars().anyMatch(character -> character <= ' ' || character > '~')) {
            throw new InvalidArgumentException("data", null,
                    "1 to " + MAX_DATA_CHARACTERS + " visible ASCII characters, such as base64");
        }
        return data;
    }

    private static Duration checkTimeout(@Nullable Duration timeout) {
        Duration checked = Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT);
        if (checked.compareTo(MIN_TIMEOUT) < 0 || checked.compareTo(MAX_TIMEOUT) > 0) {
            throw new InvalidArgumentException("idleTimeout", timeout, "1 min (PT1M) to 12 hours (PT12H)");
        }
        return checked;
    }
}
