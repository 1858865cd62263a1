package dev.roster.server.security;

import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes the tokens of directory users follow the directory, and with them console sessions and streams. The leader runs
 * it, on one thread.
 */
public final class DirectorySync {

    private static final Caller SELF = new Caller("(directory)", Role.NONE, Caller.Means.NONE, "", null);
    private static final Check NEVER = new Check(Instant.MIN, null);
    private static final long MAX_INTERVAL_MILLIS = 15_000;

    private final Directory directory;
    private final Duration recheckAfter;
    private final Store store;
    private final Accounts accounts;
    private final AccountRecorder recorder;
    private final AuditLog audit;
    private final InstantSource clock;
    private final Map<String, Check> checks = new HashMap<>();

    /** The last lookup of a user; without groups if it failed or found nobody. */
    private record Check(Instant at, @Nullable SortedSet<UserName> groups) {}

    /**
     * Creates the task.
     *
     * @param recheckAfter the time within which a change in the directory takes effect
     */
    public DirectorySync(Directory directory, Duration recheckAfter, Store store, Accounts accounts, AuditLog audit,
            InstantSource clock) {
        this.directory = directory;
        this.recheckAfter = recheckAfter;
        this.store = store;
        this.accounts = accounts;
        this.recorder = new AccountRecorder(store, clock);
        this.audit = audit;
        this.clock = clock;
    }

    /** Returns how often to call {@link #round}. */
    public Duration interval() {
        return Duration.ofMillis(Math.min(recheckAfter.toMillis() / 10, MAX_INTERVAL_MILLIS));
    }

    /** Looks up the users who are due. A failure ends the round, and that user comes last in the next one. */
    public void round() {
        Map<String, List<StoredToken>> tokens = tokensByUser();
        checks.keySet().retainAll(tokens.keySet());
        try {
            tokens.entrySet().stream().filter(user -> isDue(user.getKey(), user.getValue()))
                    .sorted(Comparator.comparing(user -> checks.getOrDefault(user.getKey(), NEVER).at())).toList()
                    .forEach(user -> follow(user.getKey(), user.getValue()));
        } catch (ProviderAwayException e) {
            // The directory's client has logged and counted it. An outage is no departure.
        }
    }

    private Map<String, List<StoredToken>> tokensByUser() {
        Instant now = clock.instant();
        Map<String, List<StoredToken>> tokens = new TreeMap<>();
        TokenTable.scan(store.view(), StoredToken.ALL, stored -> {
            // Only directory users get such tokens, and the directory may have had another name then.
            if (stored.token().scope().person() != null && !stored.isExpired(now)) {
                tokens.computeIfAbsent(stored.token().user(), _ -> new ArrayList<>()).add(stored);
            }
            return true;
        });
        return tokens;
    }

    /** Half the time leaves room for a round and an election. A cached login can issue a token with outdated groups. */
    private boolean isDue(String user, List<StoredToken> tokens) {
        Check last = checks.getOrDefault(user, NEVER);
        return !clock.instant().isBefore(last.at().plus(recheckAfter.dividedBy(2)))
                || tokens.stream().anyMatch(stored -> !person(stored.token()).groups().equals(last.groups()));
    }

    private void follow(String user, List<StoredToken> tokens) {
        Instant now = clock.instant();
        checks.put(user, new Check(now, null));
        ReadView view = store.view();
        Account account = Account.named(view, user);
        Optional<Person> found = directory.lookUp(PersonNames.withoutProvider(account.name()), account.origin());
        // After a rename, an admin blocks the new name.
        found.map(SELF::as).ifPresent(recorder::record);
        SortedSet<UserName> groups = found.map(Person::groups).orElse(null);
        checks.put(user, new Check(now, groups));
        String action = groups == null ? "account.left" : "account.groups-changed";
        if (AuditContext.asStep(SELF, WritePriority.ACCESS,
                () -> groups == null ? leave(view, account) : regroup(tokens, groups))) {
            audit.record(SELF, action, Map.of("account", user), AuditLog.DONE);
        }
    }

    private boolean leave(ReadView view, Account account) {
        accounts.signOut(account, "left-directory");
        if (account.origin() != null) {
            PutKey mark = StoredAccounts
                    .put(new Account(account.origin(), account.names(), account.createdAt(), clock.instant()));
            Outcome.await(store.commit(Txn.when(List.of(Compare.unchanged(view, mark.key())), mark)));
        }
        return true;
    }

    /** Returns whether a token was changed. One that is narrowed meanwhile is left for the next round. */
    private boolean regroup(List<StoredToken> tokens, SortedSet<UserName> groups) {
        boolean changed = false;
        for (StoredToken listed : tokens) {
            ReadView view = store.view();
            Token token = view.find(listed.key()).map(StoredToken::of).map(StoredToken::token).orElse(null);
            if (token != null && !person(token).groups().equals(groups)) {
                AuditContext.note("groups of " + token.user(), person(token).groups().toString(), groups.toString());
                Token next = token
                        .of(new Person(person(token).provider(), person(token).name(), groups, token.expiresAt()));
                changed |= Outcome.await(store.commit(Txn.when(List.of(Compare.unchanged(view, listed.key())),
                        StoredToken.put(listed.key(), next), StoredGrants.change()))).succeeded();
            }
        }
        return changed;
    }

    private static Person person(Token token) {
        return Objects.requireNonNull(token.scope().person());
    }
}
