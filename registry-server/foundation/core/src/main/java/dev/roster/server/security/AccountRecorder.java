package dev.roster.server.security;

import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.security.ExternalIdentity.Origin;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives an external user the name of their {@link Account}, and stores what is new about it. Users still get a name
 * while nothing can be stored. Thread-safe.
 */
final class AccountRecorder {

    /** Limit (Security): Accounts of identity providers. */
    static final int MAX_ACCOUNTS = 100_000;

    /** After so many renames, an account keeps its last name. */
    static final int MAX_NAMES = 20;

    /** Without a quorum a write fails slowly, which must not delay every request. */
    static final Duration PAUSE = Duration.ofSeconds(15);

    private static final Logger log = LoggerFactory.getLogger(AccountRecorder.class);
    private static final Duration BETWEEN_UPDATES = Duration.ofMinutes(10);

    private final Store store;
    private final InstantSource clock;

    /** Two valid tokens of one account can have different names, which must not cause a write with each request. */
    private final Map<String, Instant> storedAt = new ConcurrentHashMap<>();
    private volatile Instant pausedUntil = Instant.MIN;

    AccountRecorder(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Returns a caller with its account's name, if that takes no write. */
    Optional<Caller> known(Caller asserted) {
        ReadView view = store.view();
        return Optional.of(named(view, asserted)).filter(caller -> !needsStoring(view, caller));
    }

    /** Returns a caller with its account's name; may block on the store. */
    Caller record(Caller asserted) {
        return known(asserted).or(() -> storeAccount(asserted)).orElseGet(() -> named(store.view(), asserted));
    }

    private static Caller named(ReadView view, Caller caller) {
        Origin origin = caller.origin();
        if (origin == null || !(caller.voucher() instanceof Person person)) {
            return caller;
        }
        String id = Account.id(origin);
        Person named = Stream.of(person.name(), PersonNames.ofNextHolder(person.name(), id))
                .map(person::named).filter(candidate -> isFreeFor(view, candidate.callerName(), origin)).findFirst()
                .orElseGet(() -> person.named(PersonNames.withSuffix(person.name(), id)));
        return caller.as(StoredAccounts.find(view, id)
                .filter(account -> account.names().size() >= MAX_NAMES && !account.hasName(named.callerName()))
                .map(account -> person.named(PersonNames.withoutProvider(account.name()))).orElse(named));
    }

    /**
     * People keep their names when the provider moves or is replaced: a new account can take over the current name of one at
     * another issuer. An account that exists only takes back its own names, so that returning to an issuer restores them.
     */
    private static boolean isFreeFor(ReadView view, String name, Origin origin) {
        Account holder = StoredAccounts.findByName(view, name).orElse(null);
        return holder == null || (!holder.isOtherThan(origin) && StoredAccounts.find(view, Account.id(origin))
                .map(own -> own.hasName(name) || own.hasSubjectOf(holder))
                .orElseGet(() -> Account.fold(holder.name()).equals(Account.fold(name))
                        && !holder.isKnownBeside(view, origin)));
    }

    private boolean needsStoring(ReadView view, Caller caller) {
        Origin origin = caller.origin();
        if (origin == null || clock.instant().isBefore(pausedUntil)) {
            return false;
        }
        Account stored = StoredAccounts.find(view, Account.id(origin)).orElse(null);
        Account holder = StoredAccounts.findByName(view, caller.name()).orElse(null);
        if (stored == null || holder == null || stored.leftAt() != null || !stored.hasName(caller.name())) {
            return true;
        }
        Account next = stored.with(origin, caller.name());
        return !next.emails().equals(stored.emails())
                || (!next.equals(holder) && isLongAgo(storedAt.getOrDefault(stored.id(), Instant.MIN)));
    }

    private boolean isLongAgo(Instant time) {
        return time.plus(BETWEEN_UPDATES).isBefore(clock.instant());
    }

    private Optional<Caller> storeAccount(Caller asserted) {
        try {
            return AuditContext.asStep(asserted, WritePriority.ACCESS,
                    () -> OptimisticChange.byThePresent(store, view -> {
                        Caller caller = named(view, asserted);
                        return !needsStoring(view, caller) || commit(view, Account.of(view, caller))
                                ? Optional.of(caller)
                                : Optional.empty();
                    }));
        } catch (StoreException | AccessConflictException e) {
            pausedUntil = clock.instant().plus(PAUSE);
            log.warn("The account of {} is not stored yet, so it cannot take part in reviews: {}", asserted.name(),
                    e.getMessage());
            return Optional.empty();
        }
    }

    private boolean commit(ReadView view, Account seen) {
        boolean isNew = StoredAccounts.find(view, seen.id()).isEmpty();
        if (isNew && view.count(StoredAccounts.ALL) >= MAX_ACCOUNTS) {
            throw new AccessConflictException(
                    "there are " + MAX_ACCOUNTS + " accounts; delete those of people who have left");
        }
        List<String> inherited = StoredAccounts.formerNamesOfDeleted(view, seen.name());
        Account account = new Account(seen.origin(),
                Stream.concat(inherited.stream().filter(name -> !seen.hasName(name)), seen.names().stream()).toList(),
                isNew ? clock.instant() : seen.createdAt(), null);
        if (isNew) {
            StoredAccounts.findByName(view, account.name()).filter(account::hasSubjectOf).map(Account::origin)
                    .ifPresent(earlier -> log.warn(
                            "{} had the same id at the issuer {}. If the provider has only moved, set"
                                    + " roster.security.oidc.first-issuer, so that each name stays with its account.",
                            account.name(), earlier.issuer()));
        }
        String predecessor = Account.named(view, account.name()).id();
        List<PutKey> puts = Stream.concat(Stream.of(StoredAccounts.put(account)), account.names().stream()
                .filter(name -> name.equals(account.name()) || inherited.contains(name)
                        || (isNew && Account.named(view, name).id().equals(predecessor)))
                .map(name -> StoredAccounts.bind(name, account))).toList();
        storedAt.values().removeIf(this::isLongAgo);
        storedAt.put(account.id(), clock.instant());
        List<Operation> operations = new ArrayList<>(puts);
        // A new name or address can bring the account under a block, which open streams must notice.
        if (BlockIndex.read(view).find(view, account).isPresent()) {
            operations.add(StoredGrants.change());
        }
        List<Compare> unchanged = puts.stream().map(put -> Compare.unchanged(view, put.key())).toList();
        return Outcome.await(store.commit(new Txn(unchanged, operations, List.of()))).succeeded();
    }
}
