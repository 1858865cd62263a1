package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the applications that use a token that is about to expire. A token counts in the last third of its life, for at
 * most 14 days, and only if it was used then: a client that renews has moved to a successor at half its life. It also
 * counts in the 14 days before renewal ends. Thread-safe.
 */
public final class TokenExpiries {
    private static final Duration NOTICE = Duration.ofDays(14);

    /** Every console page asks, so all tokens are read again only after this time, or when their number changes. */
    private static final Duration RESCAN = Duration.ofMinutes(1);

    private final Store store;
    private final TokenUses uses;
    private final InstantSource clock;
    private volatile Candidates candidates = new Candidates(Instant.EPOCH, 0, Map.of());

    /** When an application loses access, and when it last used that token. */
    public record Expiry(String application, Instant at, Instant lastUsed) {}

    private record Candidates(Instant at, long stored, Map<NamespaceName, List<Token>> tokens) {}

    public TokenExpiries(Store store, TokenUses uses, InstantSource clock) {
        this.store = store;
        this.uses = uses;
        this.clock = clock;
    }

    /** Returns the first expiry of each application whose service the caller may read, the next first. */
    public List<Expiry> in(Caller caller, NamespaceName namespace) {
        Instant now = clock.instant();
        ReadView view = store.view();
        Set<String> listed = new HashSet<>();
        return candidates(view, now).getOrDefault(namespace, List.of()).stream()
                .filter(token -> caller.may(Role.READER,
                        AccessScope.of(AccessScope.Kind.SERVICES, namespace, applicationOf(token).name())))
                .filter(token -> now.isBefore(token.expiresAt()) && TokenTable.findById(view, token.id()).isPresent())
                .flatMap(token -> uses.find(token.id()).flatMap(use -> expiry(token, use.last())).stream())
                .filter(expiry -> expiry.lastUsed.plus(UsedTokens.RECENT).isAfter(now))
                .sorted(Comparator.comparing(Expiry::at)).filter(expiry -> listed.add(expiry.application)).toList();
    }

    /** Returns the namespaces {@link #in} which there are any. */
    public List<NamespaceName> namespaces(Caller caller) {
        return candidates(store.view(), clock.instant()).keySet().stream()
                .filter(namespace -> !in(caller, namespace).isEmpty()).toList();
    }

    private Map<NamespaceName, List<Token>> candidates(ReadView view, Instant now) {
        Candidates known = candidates;
        long count = view.count(StoredToken.ALL);
        if (known.stored == count && Duration.between(known.at, now).abs().compareTo(RESCAN) < 0) {
            return known.tokens;
        }
        Map<NamespaceName, List<Token>> found = new HashMap<>();
        TokenTable.scan(view, StoredToken.ALL, stored -> {
            Token token = stored.token();
            if (token.scope().application() != null && expiry(token, now.plus(RESCAN)).isPresent()) {
                found.computeIfAbsent(applicationOf(token).namespace(), _ -> new ArrayList<>()).add(token);
            }
            return true;
        });
        candidates = new Candidates(now, count, found);
        return found;
    }

    private static Optional<Expiry> expiry(Token token, Instant used) {
        Instant end = token.expiresAt();
        Instant renewableUntil = token.scope().renewableUntil();
        if (used.isBefore(end.minus(Duration.between(token.createdAt(), end).dividedBy(3)))) {
            if (renewableUntil == null) {
                return Optional.empty();
            }
            end = renewableUntil.isAfter(end) ? renewableUntil : end;
        }
        return used.isAfter(end.minus(NOTICE))
                ? Optional.of(new Expiry(applicationOf(token).name(), end, used))
                : Optional.empty();
    }

    private static ApplicationName applicationOf(Token token) {
        return Objects.requireNonNull(token.scope().application());
    }
}
