package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.TokenNotFoundException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Slice.Position;
import dev.roster.server.security.Voucher.Person;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.OperationResult.KeysRead;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tokens. One is valid until it expires, is revoked, or its user or application is deleted; one of the same name made later does not
 * bring it back. One that was made by another never may do more than that one, and ends with it at the latest. Since every member looks
 * a token up in its own replica each time, a revocation holds on a member as soon as the member has applied it. May be used by any
 * thread; methods that change something wait for the store.
 */
public final class Tokens {

    /** Longest time to live. */
    static final Duration MAX_TTL = Duration.ofDays(366);

    /** Shortest time to live. */
    static final Duration MIN_TTL = Duration.ofMinutes(1);

    /** Time to live of a token for which none is asked: a working day. */
    static final Duration DEFAULT_TTL = Duration.ofHours(12);

    /** Most tokens of one user, so that a program that makes one for every request is noticed. */
    static final int MAX_PER_USER = 1000;

    /**
     * What the console calls the tokens of its sessions, since its first release. They end when the password of the user is
     * changed, as sessions do elsewhere; others are those of programs.
     */
    static final String SESSION = "console";

    private static final int MAX_DESCRIPTION_CHARACTERS = 200;
    private static final int READ_AT_ONCE = 500;

    /** Expired tokens that the making of a new one clears away: more than one, so that they become fewer. */
    private static final int SWEPT_AT_ONCE = 16;

    /** Tokens of a line that one transaction ends: each takes two operations and a condition. */
    private static final int ENDED_AT_ONCE = 400;

    private final Store store;
    private final SecureRandom random;
    private final InstantSource clock;
    private final UsedTokens used;
    private final RightsResolver resolver = new RightsResolver();

    /**
     * Makes it.
     *
     * @param used learns which tokens are shown
     */
    public Tokens(Store store, SecureRandom random, InstantSource clock, UsedTokens used) {
        this.store = store;
        this.random = random;
        this.clock = clock;
        this.used = used;
    }

    /**
     * A new token with its secret, which is nowhere else.
     *
     * @param secret what its holder shows
     * @param token everything else
     * @param revision store revision of the change
     */
    public record Issued(String secret, Token token, long revision) {
        @Override
        public String toString() {
            return "Issued[secret=***, token=" + token + "]";
        }
    }

    /**
     * Makes a token of the caller.
     *
     * @param description what it is for, 1 to 200 characters without control characters
     * @param role at most the caller's; null means the caller's
     * @param ttl 1 min to 366 days; null means 12 hours; for a caller with a token no more than what that one has left
     */
    public Issued issue(Caller caller, @Nullable String description, @Nullable Role role, @Nullable Duration ttl) {
        return issue(caller, description, role, ttl, SecretsRight.NONE);
    }

    /**
     * Makes a token of the caller that may read secrets.
     *
     * @param secrets of which namespaces; the caller must have that right, or be an admin who has shown the password
     */
    public Issued issue(Caller caller, @Nullable String description, @Nullable Role role, @Nullable Duration ttl,
            SecretsRight secrets) {
        return issue(caller, description, role, ttl, secrets, Collections.emptySortedMap());
    }

    /**
     * Makes a token of the caller that may do something in some places only.
     *
     * @param grants where, and what at most; empty for wherever the caller may
     */
    public Issued issue(Caller caller, @Nullable String description, @Nullable Role role, @Nullable Duration ttl,
            SecretsRight secrets, SortedMap<NamespaceName, List<Grant>> grants) {
        checkSecrets(caller, secrets);
        if (caller.means() == Caller.Means.NONE) {
            throw new AccessConflictException("security is switched off, so nobody needs a token");
        }
        Optional<StoredToken> maker = maker(caller);
        if (maker.isPresent() && maker.get().token().scope().application() != null) {
            throw ForbiddenException.ofGiving("an application gets a successor of its own token, and no other");
        }
        Person person = personOf(caller, maker);
        // What a token may not do, those that it makes may not do either.
        TokenScope scope = grants.isEmpty()
                ? maker.map(found -> found.token().scope()).orElse(TokenScope.of(grants, person))
                : TokenScope.of(grants, person);
        if (!caller.rights().include(Rights.of(Role.NONE, grants))) {
            throw ForbiddenException.ofGiving("the caller may not do all that the grants say");
        }
        Role highest = caller.rights().highest();
        Role granted = Objects.requireNonNullElse(role, highest);
        if (!highest.includes(granted)) {
            throw ForbiddenException.of(granted, Place.EVERYWHERE, caller.rights());
        }
        String checked = checkDescription(description);
        Instant now = clock.instant();
        String user = caller.name();
        Instant end = end(now, ttl, maker);
        if (person != null && end.isAfter(now.plus(DEFAULT_TTL))) {
            throw new InvalidArgumentException("ttl", ttl, "at most " + DEFAULT_TTL + " for people of "
                    + person.provider()
                    + ", who may leave it without Roster being told; programs get tokens of applications");
        }
        TokenSecret secret = TokenSecret.random(random);
        Token token = new Token(secret.id(), user, granted, checked, now, end, secrets, scope);
        List<Compare> compares = new ArrayList<>(List.of(notYetThere(secret)));
        if (person == null) {
            compares.add(Compare.exists(StoredUser.key(new UserName(user))));
        }
        List<Operation> operations = new ArrayList<>(sweep(user, now));
        operations.add(StoredToken.put(secret, token));
        maker.ifPresent(found -> {
            compares.add(Compare.exists(found.key()));
            operations.add(new TokenLine(user).note(found.token().id(), token.id()));
        });
        return commit(secret, token, compares, operations);
    }

    /** Returns for whom a token is who is no user of Roster, null for those who are. */
    private static @Nullable Person personOf(Caller caller, Optional<StoredToken> maker) {
        Voucher voucher = caller.voucher();
        if (voucher == null) {
            return maker.map(found -> found.token().scope().person()).orElse(null);
        }
        if (voucher instanceof Person person && caller.means() == Caller.Means.PASSWORD) {
            return person;
        }
        throw ForbiddenException.ofGiving("tokens are of users and applications of Roster; whoever comes by a"
                + " provider shows what that has issued");
    }

    /** Stores a new token, in the form that members have agreed on. */
    Issued commit(TokenSecret secret, Token token, List<Compare> compares, List<Operation> operations) {
        Outcome.await(store.agreeOn(StoredToken.dataVersion(token)));
        TxnResult result = Outcome.await(store.commit(new Txn(compares, operations, List.of())));
        if (!result.succeeded()) {
            throw new AccessConflictException(
                    "whom the token is for has been deleted, or the token that asks revoked");
        }
        return new Issued(secret.text(), token, result.revision().value());
    }

    /** Refuses a caller who would give a right to read secrets that they could not give to themselves. */
    static void checkSecrets(Caller caller, SecretsRight secrets) {
        boolean givesAny = caller.may(Role.ADMIN, Place.EVERYWHERE) && caller.means() == Caller.Means.PASSWORD;
        if (!caller.secrets().includes(secrets) && !givesAny) {
            throw ForbiddenException.ofSecrets(
                    secrets.everywhere() ? "all namespaces" : secrets.namespaces().size() + " namespaces");
        }
    }

    /** Returns the token that asks for another, empty if a password does. */
    private Optional<StoredToken> maker(Caller caller) {
        TokenId id = caller.token();
        return id == null
                ? Optional.empty()
                : Optional.of(findById(store.view(), id)
                        .orElseThrow(() -> new UnauthenticatedException("The token has been revoked")));
    }

    private static Instant end(Instant now, @Nullable Duration ttl, Optional<StoredToken> maker) {
        Instant wanted = now.plus(checkTtl(ttl));
        Instant latest = maker.map(found -> found.token().expiresAt()).orElse(Instant.MAX);
        if (!wanted.isAfter(latest)) {
            return wanted;
        }
        if (ttl != null) {
            throw new InvalidArgumentException("ttl", ttl,
                    "at most " + Duration.between(now, latest).truncatedTo(ChronoUnit.SECONDS)
                            + ", which the token that asks has left; name and password may ask for more");
        }
        return latest;
    }

    /**
     * Lists tokens in the order of their ids: all of them for an admin, the caller's own for others.
     *
     * @param limit most tokens wanted, 1 or more
     * @param from where to begin, null for the first part
     */
    public Slice<Token> list(Caller caller, int limit, @Nullable Position from) {
        ReadView view = from == null ? store.view() : store.viewAt(new Revision(from.revision()));
        KeyRange range = from == null ? StoredToken.ALL : StoredToken.after(new TokenId(from.after()));
        Instant now = clock.instant();
        List<Token> found = new ArrayList<>();
        scan(view, range, stored -> {
            if (!stored.isExpired(now) && isFor(caller, stored.token())) {
                found.add(stored.token());
            }
            return found.size() <= limit;
        });
        boolean more = found.size() > limit;
        List<Token> items = more ? found.subList(0, limit) : found;
        return new Slice<>(view.revision().value(), items, more ? items.getLast().id().value() : null);
    }

    /**
     * Revokes a token of the caller, or any if the caller is an admin, and with it those that it has made. A caller that uses a
     * token can revoke that one, and no other that may do more.
     *
     * @return store revision of the change
     */
    public long revoke(Caller caller, TokenId id) {
        StoredToken stored = findById(Outcome.await(store.linearizableView()), id)
                .filter(found -> isFor(caller, found.token())).orElseThrow(() -> new TokenNotFoundException(id));
        Role role = stored.token().role();
        if (caller.means() == Caller.Means.TOKEN && !id.equals(caller.token())
                && !caller.rights().highest().includes(role)) {
            throw ForbiddenException.of(role, Place.EVERYWHERE, caller.rights());
        }
        return stored.token().scope().application() == null ? end(stored.token()) : endLine(stored.token());
    }

    /** Ends a token of an application with all that come of the same first one: whoever renews a stolen one has a successor of it. */
    private long endLine(Token one) {
        TokenId first = Objects.requireNonNullElse(one.scope().first(), one.id());
        List<Operation> deletions = deletionsOf(Outcome.await(store.linearizableView()), MAX_PER_USER,
                token -> token.id().equals(first) || first.equals(token.scope().first()));
        return Outcome.await(store.commit(new Txn(List.of(), deletions, List.of()))).revision().value();
    }

    /** A token that was changed. */
    public record Changed(Token token, long revision) {}

    /**
     * Takes away from a token of the caller, or from any if the caller is an admin, what it was not used for.
     *
     * @param use what it was used for, null if that is not known
     */
    public Changed narrow(Caller caller, TokenId id, TokenUses.@Nullable Use use) {
        Outcome.await(store.agreeOn(DataVersion.GRANTS));
        StoredToken stored = findById(Outcome.await(store.linearizableView()), id)
                .filter(found -> isFor(caller, found.token())).orElseThrow(() -> new TokenNotFoundException(id));
        if (use == null || !stored.token().mayMoreThan(use)) {
            throw new AccessConflictException("token " + id + (use == null
                    ? " was not used yet, as far as is known"
                    : " may do no more than it was used for"));
        }
        Token narrower = stored.token().narrowedTo(use);
        AuditContext.note("token " + id,
                "role " + stored.token().role().label() + " " + stored.token().scope().grants(),
                "role " + narrower.role().label() + " " + narrower.scope().grants());
        TxnResult result = Outcome.await(store.commit(Txn.when(List.of(Compare.exists(stored.key())),
                StoredToken.put(stored.key(), narrower), StoredGrants.change())));
        if (!result.succeeded()) {
            throw new TokenNotFoundException(id);
        }
        return new Changed(narrower, result.revision().value());
    }

    /** Ends a token with its line; the last ones first, so that the token itself is there until all is done. */
    private long end(Token first) {
        TokenLine lines = new TokenLine(first.user());
        while (true) {
            ReadView view = Outcome.await(store.linearizableView());
            StoredToken present = findById(view, first.id()).orElseThrow(() -> new TokenNotFoundException(first.id()));
            List<TokenLine.Link> line = lines.from(view, first.id());
            List<TokenLine.Link> last = line.subList(Math.max(0, line.size() - ENDED_AT_ONCE), line.size());
            List<Compare> compares = new ArrayList<>(List.of(Compare.exists(present.key())));
            List<Operation> operations = new ArrayList<>();
            for (TokenLine.Link link : last) {
                compares.add(lines.madeNoneSince(view, link.id()));
                operations.addAll(lines.deletions(link));
            }
            TxnResult result = Outcome.await(store.commit(new Txn(compares, operations, List.of())));
            if (result.succeeded() && last.size() == line.size()) {
                return result.revision().value();
            }
        }
    }

    /** Returns the caller that a token stands for in a view, empty if it is not valid in it. */
    Optional<Caller> findCaller(ReadView view, TokenSecret secret, String address) {
        return findCaller(view, view.find(secret.key()).map(StoredToken::of), address);
    }

    /** Returns the caller that a token of this id stands for in a view, empty if it is not valid in it. */
    Optional<Caller> findCaller(ReadView view, TokenId id, String address) {
        return findCaller(view, findById(view, id), address);
    }

    private Optional<Caller> findCaller(ReadView view, Optional<StoredToken> stored, String address) {
        Instant now = clock.instant();
        stored.ifPresent(found -> used.note(found.token(), now));
        return stored.filter(found -> !found.isExpired(now)).flatMap(found -> {
            ApplicationName application = found.token().scope().application();
            Person person = found.token().scope().person();
            if (person != null) {
                Rights rights = resolver.of(view, person.groups())
                        .within(found.token().scope().limit(found.token().role()));
                return Optional.of(new Caller(person.callerName(), rights, Caller.Means.TOKEN, address,
                        found.token().id(), SecretsRight.NONE, 0));
            }
            return application == null
                    ? StoredUser.find(view, new UserName(found.token().user()))
                            .filter(user -> found.created().isAfter(user.created()))
                            .map(user -> caller(found.token(), user.user(), resolver.of(view, user.user()), address))
                    : StoredApplication.find(view, application)
                            .filter(known -> found.created().isAfter(known.created()))
                            .map(known -> new Caller(application.toString(), resolver.of(view, known.application()),
                                    Caller.Means.TOKEN, address, found.token().id(), found.token().secrets(), 0));
        });
    }

    /** Returns the caller that a user is who has shown the password. */
    Caller callerOf(ReadView view, StoredUser user, String address) {
        return user.caller(resolver.of(view, user.user()), address);
    }

    /**
     * Returns whom a provider has vouched for, empty for an application that is not there.
     *
     * @param means what was shown to the provider
     */
    Optional<Caller> findCaller(ReadView view, Voucher voucher, Caller.Means means, String address) {
        return switch (voucher) {
            case Person person -> Optional.of(new Caller(person.callerName(),
                    resolver.of(view, person.groups()), means, address, null, SecretsRight.NONE, 0,
                    person));
            case Voucher.Workload workload -> StoredApplication.find(view, workload.application())
                    .map(known -> new Caller(workload.application().toString(),
                            resolver.of(view, known.application()), means, address, null,
                            workload.secrets(), 0, workload));
        };
    }

    /** Returns a user or an application as a caller who has shown nothing, with no rights if there is none of this name. */
    Caller named(ReadView view, String name, String address) {
        Optional<Rights> rights = UserName.isValid(name)
                ? StoredUser.find(view, new UserName(name)).map(user -> resolver.of(view, user.user()))
                : Voucher.isOfPerson(name)
                        ? Optional.empty()
                        : StoredApplication.find(view, ApplicationName.parse(name))
                                .map(found -> resolver.of(view, found.application()));
        return new Caller(name, rights.orElse(Rights.of(Role.NONE)), Caller.Means.NONE, address, null,
                SecretsRight.NONE, 0);
    }

    /** Returns operations that delete the tokens of a user. */
    static List<Operation> deletionsOf(ReadView view, UserName user, int limit) {
        return deletionsOf(view, limit, token -> token.isOf(user));
    }

    /** Returns operations that delete the tokens of the sessions that a user has in consoles. */
    static List<Operation> deletionsOfSessions(ReadView view, UserName user, int limit) {
        return deletionsOf(view, limit, token -> token.isOf(user) && token.description().equals(SESSION));
    }

    /** Returns operations that delete some tokens. */
    static List<Operation> deletionsOf(ReadView view, int limit, Predicate<Token> which) {
        List<Operation> deletions = new ArrayList<>();
        scan(view, StoredToken.ALL, stored -> {
            if (which.test(stored.token())) {
                deletions.add(new DeleteKeys(stored.key()));
            }
            return deletions.size() < limit;
        });
        return deletions;
    }

    private static Caller caller(Token token, User user, Rights rights, String address) {
        SecretsRight gives = rights.allow(Role.ADMIN, Place.EVERYWHERE) ? SecretsRight.EVERYWHERE : user.secrets();
        return new Caller(user.name().value(), rights.within(token.scope().limit(token.role())), Caller.Means.TOKEN,
                address, token.id(), token.secrets().within(gives), 0);
    }

    private static boolean isFor(Caller caller, Token token) {
        ApplicationName application = token.scope().application();
        return caller.may(Role.ADMIN, application == null ? Place.EVERYWHERE : Place.of(application.namespace()))
                || caller.name().equals(holder(token));
    }

    /** Returns the name of the caller that a token stands for. */
    private static String holder(Token token) {
        ApplicationName application = token.scope().application();
        return application == null ? token.user() : application.toString();
    }

    static Optional<StoredToken> findById(ReadView view, TokenId id) {
        return view.read(StoredToken.withId(id), 1).keys().stream().map(StoredToken::of).findFirst();
    }

    /** An id has 64 bits, of which the key is the beginning: that two are equal is unlikely, but would confuse revocation. */
    static Compare notYetThere(TokenSecret secret) {
        return new Compare(StoredToken.withId(secret.id()), Compare.Field.VERSION, Compare.Relation.EQUAL, 0, null);
    }

    /** Returns deletions of some expired tokens, and refuses when a caller of this name has too many that are not. */
    List<Operation> sweep(String caller, Instant now) {
        List<Operation> deletions = new ArrayList<>();
        int[] own = {0};
        scan(store.view(), StoredToken.ALL, stored -> {
            if (stored.isExpired(now)) {
                if (deletions.size() < 2 * SWEPT_AT_ONCE) {
                    deletions.add(new DeleteKeys(stored.key()));
                    deletions.add(new TokenLine(stored.token().user()).forget(stored.token().id()));
                }
            } else if (holder(stored.token()).equals(caller)) {
                own[0]++;
            }
            return true;
        });
        if (own[0] >= MAX_PER_USER) {
            throw new AccessConflictException(
                    caller + " has " + own[0] + " tokens; revoke some, the most is " + MAX_PER_USER);
        }
        return deletions;
    }

    private static void scan(ReadView view, KeyRange all, Predicate<StoredToken> goOn) {
        KeyRange range = all;
        while (true) {
            KeysRead read = view.read(range, READ_AT_ONCE);
            for (KeyValue entry : read.keys()) {
                if (!goOn.test(StoredToken.of(entry))) {
                    return;
                }
            }
            if (!read.more()) {
                return;
            }
            range = StoredToken.after(StoredToken.of(read.keys().getLast()).token().id());
        }
    }

    static String checkDescription(@Nullable String description) {
        if (description == null || description.isBlank() || description.length() > MAX_DESCRIPTION_CHARACTERS
                || description.chars().anyMatch(Character::isISOControl)) {
            throw new InvalidArgumentException("description", description,
                    "1 to " + MAX_DESCRIPTION_CHARACTERS + " characters, none of them control characters");
        }
        return description;
    }

    static Duration checkTtl(@Nullable Duration ttl) {
        Duration checked = Objects.requireNonNullElse(ttl, DEFAULT_TTL);
        if (checked.compareTo(MIN_TTL) < 0 || checked.compareTo(MAX_TTL) > 0) {
            throw new InvalidArgumentException("ttl", ttl, "1 min (PT1M) to 366 days (P366D)");
        }
        return checked;
    }
}
