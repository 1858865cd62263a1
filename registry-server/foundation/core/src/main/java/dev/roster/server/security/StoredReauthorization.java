package dev.roster.server.security;

import dev.roster.server.environment.Environment;
import dev.roster.server.environment.DeletedEnvironments;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Re-checks callers against the users and tokens in the local replica. */
public final class StoredReauthorization implements Reauthorization {
    private final Store store;
    private final CallerResolver callers;
    private final InstantSource clock;

    public StoredReauthorization(Store store, CallerResolver callers, InstantSource clock) {
        this.store = store;
        this.callers = callers;
        this.clock = clock;
    }

    @Override
    public List<KeyRange> ranges(Caller caller) {
        List<KeyRange> own = rangesOfCredentials(caller);
        return caller.rights().hasPatterns() ? Stream.concat(own.stream(), Stream.of(Environment.ALL)).toList() : own;
    }

    private static List<KeyRange> rangesOfCredentials(Caller caller) {
        TokenId token = caller.token();
        if (caller.voucher() != null) {
            return List.of(StoredGrants.changes());
        }
        return switch (caller.means()) {
            case NONE, CERTIFICATE -> List.of();
            case PASSWORD -> List.of(KeyRange.of(StoredUser.key(new UserName(caller.name()))), StoredGrants.changes());
            case TOKEN -> token == null ? List.of() : ranges(token, caller.name());
        };
    }

    /** An application has no user to depend on; when it changes, so do its rights. */
    private static List<KeyRange> ranges(TokenId token, String name) {
        List<KeyRange> ranges = new ArrayList<>(List.of(StoredToken.withId(token), StoredGrants.changes()));
        if (UserName.isValid(name)) {
            ranges.add(KeyRange.of(StoredUser.key(new UserName(name))));
        }
        return ranges;
    }

    @Override
    public Duration bound(Caller caller, Duration time) {
        TokenId token = caller.token();
        ExternalIdentity voucher = caller.voucher();
        if (token == null && voucher == null) {
            return time;
        }
        Instant end = token == null
                ? Objects.requireNonNull(voucher).end()
                : TokenTable.findById(store.view(), token).map(found -> found.token().expiresAt()).orElse(Instant.MIN);
        Instant now = clock.instant();
        Duration left = end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO;
        return left.compareTo(time) < 0 ? left : time;
    }

    @Override
    public Caller present(Caller caller) {
        ReadView view = store.view();
        TokenId token = caller.token();
        ExternalIdentity voucher = caller.voucher();
        Optional<Caller> present = voucher != null ? present(view, caller, voucher) : switch (caller.means()) {
            case NONE -> Optional.of(caller);
            // Certificate callers always have an external identity.
            case CERTIFICATE -> Optional.empty();
            case PASSWORD -> StoredUser.find(view, new UserName(caller.name()))
                    .filter(user -> user.modified().value() == caller.userRevision())
                    .map(user -> callers.callerOf(view, user, caller.address()));
            case TOKEN -> token == null ? Optional.empty() : callers.findCaller(view, token, caller.address());
        };
        return present.map(found -> callers.requireUnblocked(view, found).without(caller.deleted()))
                .orElseThrow(() -> new UnauthenticatedException(
                        "The credentials are no longer valid: the token was revoked or has expired, or the user was changed"));
    }

    private Optional<Caller> present(ReadView view, Caller caller, ExternalIdentity voucher) {
        return clock.instant().isBefore(voucher.end())
                ? callers.findCaller(view, voucher, caller.means(), caller.address())
                : Optional.empty();
    }

    @Override
    public Caller named(String name, String address) {
        return callers.named(store.view(), name, address).without(new DeletedEnvironments(store));
    }
}
