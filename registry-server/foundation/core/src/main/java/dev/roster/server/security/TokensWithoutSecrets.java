package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the tokens that would lose a value if it became a secret. Thread-safe; reads all tokens. */
public final class TokensWithoutSecrets {
    private static final int MAX_LISTED = 100;

    private final Store store;
    private final Tokens tokens;
    private final CallerResolver callers;
    private final InstantSource clock;

    public TokensWithoutSecrets(Store store, Tokens tokens, CallerResolver callers, InstantSource clock) {
        this.store = store;
        this.tokens = tokens;
        this.callers = callers;
        this.clock = clock;
    }

    /**
     * The tokens that were found.
     *
     * @param listed the first of those that the caller may list, beginning with those of applications
     * @param others how many further ones there are
     */
    public record Found(List<Token> listed, int others) {}

    /** Returns the valid tokens that may read one of some items, but no secrets. It leaves out the caller's own and console sessions. */
    public Found reading(Caller caller, NamespaceName namespace, List<AccessScope> items) {
        ReadView view = store.view();
        Instant now = clock.instant();
        List<Token> found = new ArrayList<>();
        TokenTable.scan(view, StoredToken.ALL, stored -> {
            Token token = stored.token();
            boolean session = token.scope().application() == null && token.description().equals(TokenTable.SESSION);
            if (!session && !token.id().equals(caller.token())
                    && callers.resolve(view, Optional.of(stored), "", now)
                            .filter(holder -> !holder.readsSecrets(namespace)
                                    && items.stream().anyMatch(item -> holder.may(Role.READER, item)))
                            .isPresent()) {
                found.add(token);
            }
            return true;
        });
        List<Token> listed = found.stream().filter(token -> tokens.isFor(caller, token))
                .sorted(Comparator.comparing((Token token) -> token.scope().application() == null)
                        .thenComparing(Token::callerName))
                .limit(MAX_LISTED).toList();
        return new Found(listed, found.size() - listed.size());
    }
}
