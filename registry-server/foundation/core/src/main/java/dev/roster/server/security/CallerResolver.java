package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.environment.NamespaceMemory;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.ExternalIdentity.Person;
import dev.roster.server.security.RightsResolver.Held;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Resolves a token, user or external identity to a caller and its rights. Thread-safe and non-blocking. */
public final class CallerResolver implements NamespaceMemory {
    private final InstantSource clock;
    private final UsedTokens used;
    private final RightsResolver resolver;
    private final DecodedRecords<StoredToken> tokens = new DecodedRecords<>(StoredToken::of);
    private final DecodedRecords<StoredUser> users = new DecodedRecords<>(StoredUser::of);
    private final DecodedRecords<StoredApplication> applications = new DecodedRecords<>(StoredApplication::of);
    private volatile @Nullable KnownBlocks blocks;

    /** The blocks as of a change of rights. */
    private record KnownBlocks(Revision changed, BlockIndex index) {}

    /**
     * Creates the resolver.
     *
     * @param used notified of each token that is presented
     */
    public CallerResolver(Store store, InstantSource clock, UsedTokens used) {
        this.resolver = new RightsResolver(store);
        this.clock = clock;
        this.used = used;
    }

    /** Returns the caller that a token stands for in a view, empty if it is not valid in it. */
    Optional<Caller> findCaller(ReadView view, TokenSecret secret, String address) {
        return findCaller(view, view.find(secret.key()).map(tokens::decode), address);
    }

    /** Returns the caller that a token of this id stands for in a view, empty if it is not valid in it. */
    Optional<Caller> findCaller(ReadView view, TokenId id, String address) {
        return findCaller(view, TokenTable.findById(view, id), address);
    }

    private Optional<Caller> findCaller(ReadView view, Optional<StoredToken> stored, String address) {
        Instant now = clock.instant();
        stored.ifPresent(found -> used.note(found.token(), now));
        return resolve(view, stored, address, now);
    }

    /** Returns the caller that a token would stand for, without counting this as a use. */
    Optional<Caller> resolve(ReadView view, Optional<StoredToken> stored, String address, Instant now) {
        return stored.filter(found -> !found.isExpired(now)).flatMap(found -> {
            ApplicationName application = found.token().scope().application();
            Person person = found.token().scope().person();
            if (person != null) {
                return Optional
                        .of(caller(found.token(), person.callerName(), resolver.of(view, person.groups()), address));
            }
            return application == null
                    ? view.find(StoredUser.key(new UserName(found.token().user()))).map(users::decode)
                            .filter(user -> found.created().isAfter(user.created()))
                            .map(user -> caller(found.token(), found.token().user(), resolver.of(view, user.user()),
                                    address))
                    : view.find(StoredApplication.key(application)).map(applications::decode)
                            .filter(known -> found.created().isAfter(known.created()))
                            .map(known -> new Caller(application.toString(), resolver.of(view, known.application()),
                                    Caller.Means.TOKEN, address, found.token().id(), found.token().secrets(), 0));
        });
    }

    /** Returns the caller for a user authenticated by password. */
    Caller callerOf(ReadView view, StoredUser user, String address) {
        return user.caller(resolver.of(view, user.user()), address);
    }

    /**
     * Returns the caller for an external identity, empty if its application does not exist.
     *
     * @param means how it authenticated with the provider
     */
    Optional<Caller> findCaller(ReadView view, ExternalIdentity voucher, Caller.Means means, String address) {
        return switch (voucher) {
            case Person person -> {
                Held held = resolver.of(view, person.groups());
                yield Optional.of(new Caller(person.callerName(), held.rights(), means, address, null, held.secrets(),
                        0, person));
            }
            case ExternalIdentity.Workload workload -> StoredApplication.find(view, workload.application())
                    .map(known -> new Caller(workload.application().toString(),
                            resolver.of(view, known.application()), means, address, null,
                            workload.secrets(), 0, workload));
        };
    }

    /** Returns a user or application by name, without authentication; it has no rights if it does not exist. */
    Caller named(ReadView view, String name, String address) {
        Optional<Rights> rights = UserName.isValid(name)
                ? StoredUser.find(view, new UserName(name)).map(user -> resolver.of(view, user.user()).rights())
                : ExternalIdentity.isOfPerson(name)
                        ? Optional.empty()
                        : StoredApplication.find(view, ApplicationName.parse(name))
                                .map(found -> resolver.of(view, found.application()));
        return new Caller(name, rights.orElse(Rights.of(Role.NONE)), Caller.Means.NONE, address, null,
                SecretsRight.NONE, 0);
    }

    /** Returns whether an admin has blocked the person behind a caller. */
    boolean isBlocked(ReadView view, Caller caller) {
        Revision changed = caller.isApplication() ? null : StoredGrants.changed(view).orElse(null);
        if (changed == null) {
            return false;
        }
        KnownBlocks known = blocks;
        if (known == null || !known.changed.equals(changed)) {
            known = new KnownBlocks(changed, BlockIndex.read(view));
            blocks = known;
        }
        return known.index.covers(view, caller);
    }

    /** Returns the caller, or throws {@link UnauthenticatedException} if it is blocked. */
    Caller requireUnblocked(ReadView view, Caller caller) {
        if (isBlocked(view, caller)) {
            throw new UnauthenticatedException("The account " + caller.name() + " is blocked; ask an admin of Roster");
        }
        return caller;
    }

    private Caller caller(Token token, String user, Held held, String address) {
        SecretsRight gives = held.rights().allow(Role.ADMIN, AccessScope.EVERYWHERE)
                ? SecretsRight.EVERYWHERE
                : held.secrets();
        return new Caller(user, resolver.within(held.rights(), token), Caller.Means.TOKEN,
                address, token.id(), token.secrets().within(gives), 0);
    }

    @Override
    public void forget(NamespaceName namespace) {
        tokens.clear();
        applications.clear();
    }
}
