package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.Locale;

/**
 * Who can be granted something: a user, a group of users, or an application. Written {@code user:eve}, {@code group:payments} and
 * {@code application:shop:orders}.
 *
 * @param kind which of them
 * @param name its name
 */
public record Grantee(Kind kind, String name) {

    /** Kinds of holders. */
    public enum Kind {
        USER, GROUP, APPLICATION
    }

    /** Refuses names that none of the kind can have with {@link InvalidArgumentException}. */
    public Grantee {
        // Made to be checked: the text is kept, which is all that is needed from then on.
        var _ = switch (kind) {
            case USER, GROUP -> new UserName(name);
            case APPLICATION -> ApplicationName.parse(name);
        };
    }

    /** Returns a user as a holder. */
    public static Grantee of(UserName user) {
        return new Grantee(Kind.USER, user.value());
    }

    /** Returns an application as a holder. */
    public static Grantee of(ApplicationName application) {
        return new Grantee(Kind.APPLICATION, application.toString());
    }

    /** Returns a group as a holder. */
    public static Grantee ofGroup(UserName group) {
        return new Grantee(Kind.GROUP, group.value());
    }

    /** Reads what {@link #toString} writes. */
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

    /** Returns the key that is there as long as the holder is. */
    Key key() {
        return switch (kind) {
            case USER -> StoredUser.key(new UserName(name));
            case GROUP -> StoredGroup.key(new UserName(name));
            case APPLICATION -> StoredApplication.key(ApplicationName.parse(name));
        };
    }

    /** Returns the keys with what the holder was granted, one for each namespace. */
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
