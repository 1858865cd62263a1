package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.Locale;

/**
 * The recipient of a grant: a user, a group of users, or an application. Written {@code user:eve},
 * {@code group:payments} and {@code application:shop:orders}.
 *
 * @param kind which of them
 * @param name its name
 */
public record Grantee(Kind kind, String name) {

    public enum Kind {
        USER, GROUP, APPLICATION
    }

    /** Rejects a name that is invalid for the kind with {@link InvalidArgumentException}. */
    public Grantee {
        if (kind == Kind.USER && ExternalIdentity.isOfPerson(name)) {
            throw new InvalidArgumentException("name", name,
                    "a local user; external users get rights through their groups");
        }
        // Parsed only for validation.
        var _ = switch (kind) {
            case USER, GROUP -> new UserName(name);
            case APPLICATION -> ApplicationName.parse(name);
        };
    }

    public static Grantee of(UserName user) {
        return new Grantee(Kind.USER, user.value());
    }

    public static Grantee of(ApplicationName application) {
        return new Grantee(Kind.APPLICATION, application.toString());
    }

    public static Grantee ofGroup(UserName group) {
        return new Grantee(Kind.GROUP, group.value());
    }

    /** Parses the output of {@link #toString}. */
    public static Grantee parse(String text) {
        int colon = text.indexOf(':');
        for (Kind kind : Kind.values()) {
            if (colon > 0 && text.substring(0, colon).equals(label(kind))) {
                return new Grantee(kind, text.substring(colon + 1));
            }
        }
        throw new InvalidArgumentException("holder", text,
                "user:NAME, group:NAME or application:NAMESPACE:NAME");
    }

    /** Returns the store key of the grantee itself. */
    Key key() {
        return switch (kind) {
            case USER -> StoredUser.key(new UserName(name));
            case GROUP -> StoredGroup.key(new UserName(name));
            case APPLICATION -> StoredApplication.key(ApplicationName.parse(name));
        };
    }

    /** Returns the range of the grantee's grants, with one key per namespace. */
    KeyRange grants() {
        return KeyRange.prefix(StoredGrants.PREFIX + this + '/');
    }

    private static String label(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return label(kind) + ":" + name;
    }
}
