package dev.roster.server.api.security;

import dev.roster.api.Page;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.api.security.Role;
import dev.roster.api.security.Token;
import dev.roster.api.security.TokenUse;
import dev.roster.api.security.User;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.security.Slice;
import dev.roster.server.security.Slice.Position;
import dev.roster.server.security.TokenScope;
import dev.roster.server.security.TokenUses;
import dev.roster.server.web.Cursor;
import dev.roster.server.web.PageQuery;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Maps between API records and the security feature. */
final class WireSecurity {
    private WireSecurity() {}

    static Role role(dev.roster.server.security.Role role) {
        return switch (role) {
            case NONE -> Role.NONE;
            case READER -> Role.READER;
            case APPLICATION -> Role.APPLICATION;
            case EDITOR -> Role.EDITOR;
            case ADMIN -> Role.ADMIN;
        };
    }

    static dev.roster.server.security.Role read(Role role) {
        return switch (role) {
            case NONE -> dev.roster.server.security.Role.NONE;
            case READER -> dev.roster.server.security.Role.READER;
            case APPLICATION -> dev.roster.server.security.Role.APPLICATION;
            case EDITOR -> dev.roster.server.security.Role.EDITOR;
            case ADMIN -> dev.roster.server.security.Role.ADMIN;
        };
    }

    static dev.roster.server.security.@Nullable Role role(@Nullable Role role) {
        return role == null ? null : read(role);
    }

    static User user(dev.roster.server.security.User user) {
        return new User(user.name().value(), WireGrants.orNull(user.role()), user.createdAt(),
                user.secrets().everywhere(),
                names(user.secrets()));
    }

    static List<String> names(SecretsRight right) {
        return right.namespaces().stream().map(NamespaceName::value).toList();
    }

    /**
     * Reads the right to read secrets, null if unspecified.
     *
     * @param everywhere whether it applies to all namespaces
     * @param namespaces where it applies otherwise
     */
    static @Nullable SecretsRight secrets(@Nullable Boolean everywhere,
            @Nullable List<String> namespaces) {
        if (everywhere == null && namespaces == null) {
            return null;
        }
        SortedSet<NamespaceName> names = new TreeSet<>();
        for (String name : namespaces == null ? List.<@Nullable String>of() : namespaces) {
            try {
                names.add(new NamespaceName(name == null ? "" : name));
            } catch (InvalidArgumentException e) {
                throw ProblemException.invalidArgument("secretNamespaces", name, e.expected());
            }
        }
        return new SecretsRight(Boolean.TRUE.equals(everywhere), names);
    }

    static Token token(dev.roster.server.security.Token token, Optional<TokenUses.Use> use) {
        TokenScope scope = token.scope();
        ApplicationName application = scope.application();
        return new Token(token.id().value(), token.user(), role(token.role()), token.description(),
                token.createdAt(), token.expiresAt(), token.secrets().everywhere(), names(token.secrets()),
                application == null ? null : application.toString(),
                scope.grants().entrySet().stream().map(entry -> new NamespaceGrants(entry.getKey().value(),
                        entry.getValue().stream().map(WireGrants::grant).toList())).toList(),
                scope.renewableUntil(), use.map(known -> use(token, known)).orElse(null));
    }

    private static TokenUse use(dev.roster.server.security.Token token, TokenUses.Use use) {
        return new TokenUse(use.last(), use.address(), WireGrants.orNull(use.role()), use.everywhere(),
                use.namespaces().stream().map(NamespaceName::value).toList(), token.mayMoreThan(use));
    }

    static @Nullable Position position(PageQuery query) {
        Cursor cursor = query.cursor();
        return cursor == null ? null : new Position(cursor.revision(), cursor.after());
    }

    static <T, W> Page<W> page(Slice<T> slice, Function<T, W> wire) {
        String last = slice.last();
        return new Page<>(slice.revision(), slice.items().stream().map(wire).toList(),
                last == null ? null : new Cursor(slice.revision(), last).encode());
    }
}
