package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.KeyRange;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A role in a namespace: on all of it, on one kind of resource, or on resources by name.
 *
 * @param role any but {@link Role#NONE}; {@link Role#ADMIN} on the whole namespace only
 * @param kind null for the whole namespace
 * @param name null for all of the kind; else a name, or a prefix followed by {@code *}; keys as in {@link KeyNames}
 * @param duty if there is one, the kind is items and the name is that of an application, or null for all
 */
public record Grant(Role role, @Nullable Kind kind, @Nullable String name, @Nullable Duty duty) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.:_-]{0,127}\\*?");
    private static final Pattern TEXT = Pattern.compile("(\\S+)(?: ([a-z]+)(?:/(\\S+))?)?");

    /** A responsibility for an application, which implies ordinary grants. */
    public enum Duty {
        OWNER("owner:"), ON_CALL("on-call:");

        /** What stands before the application's name in the stored text. No item's name has a colon. */
        private final String prefix;

        Duty(String prefix) {
            this.prefix = prefix;
        }
    }

    /** Leaves room for the prefixes of its items. */
    private static final Pattern APPLICATION = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,109}");

    /** Rejects invalid combinations with {@link InvalidArgumentException}. */
    public Grant {
        if (role == Role.NONE) {
            throw new InvalidArgumentException("role", role.label(), "reader, application, editor or admin");
        }
        if (role == Role.ADMIN && kind != null) {
            throw new InvalidArgumentException("role", role.label(),
                    "reader, application or editor, since admin applies only to a whole namespace");
        }
        if (name != null && kind == null) {
            throw new InvalidArgumentException("name", name,
                    "none without a kind; use the kind all to cover every kind");
        }
        if (name != null && kind == Kind.KV) {
            name = KeyNames.of(KeyNames.parse(name));
        } else if (name != null && duty == null && kind == Kind.ITEMS && dutyIn(role, name).isPresent()) {
            duty = dutyIn(role, name).orElseThrow();
            name = name.equals(duty.prefix) ? null : name.substring(duty.prefix.length());
        } else if (name != null && !NAME.matcher(name).matches()) {
            throw new InvalidArgumentException("name", name,
                    "a name, or a prefix followed by * (orders-*), of at most 128 characters");
        }
    }

    /** Creates a grant without a duty. */
    public Grant(Role role, @Nullable Kind kind, @Nullable String name) {
        this(role, kind, name, null);
    }

    /** Creates a grant on a whole namespace. */
    public Grant(Role role) {
        this(role, null, null);
    }

    /** Returns the grant of a role on an application's service, items, flags and routing rules. */
    public static Grant owning(Role role, @Nullable String application) {
        return new Grant(role, Kind.ITEMS, checkedApplication(application), Duty.OWNER);
    }

    /**
     * Returns the grant to stop and undo changes without review.
     *
     * @param application null for all items of the namespace
     */
    public static Grant onCall(Role role, @Nullable String application) {
        if (role != Role.EDITOR) {
            throw new InvalidArgumentException("role", role.label(), "editor, with the kind on_call");
        }
        return new Grant(role, Kind.ITEMS, application == null ? null : checkedApplication(application), Duty.ON_CALL);
    }

    private static String checkedApplication(@Nullable String name) {
        if (name == null || !APPLICATION.matcher(name).matches()) {
            throw new InvalidArgumentException("name", name, "the name of one application, of at most 110 characters");
        }
        return name;
    }

    /** Returns the application that it makes its holder an owner of. */
    public Optional<String> owned() {
        return Optional.ofNullable(name).filter(_ -> duty == Duty.OWNER);
    }

    /** Returns the application that it puts its holder on call for; an empty name for the whole namespace. */
    public Optional<String> onCallFor() {
        return Optional.of(name == null ? "" : name).filter(_ -> duty == Duty.ON_CALL);
    }

    /** Recognizes the stored form of a duty. */
    private static Optional<Duty> dutyIn(Role role, String text) {
        return Stream.of(Duty.values())
                .filter(one -> text.startsWith(one.prefix) && (one == Duty.OWNER || role == Role.EDITOR))
                .filter(one -> APPLICATION.matcher(text.substring(one.prefix.length())).matches()
                        || text.equals(Duty.ON_CALL.prefix))
                .findAny();
    }

    /** Returns the ordinary grants that come with owning an application, or with being on call. */
    Stream<Grant> implied() {
        return Stream.concat(owned().stream().flatMap(application -> ApplicationItems.grants(role, application)),
                onCallFor().stream().flatMap(application -> application.isEmpty()
                        ? Stream.of(new Grant(Role.READER, Kind.ITEMS, null),
                                new Grant(Role.READER, Kind.SERVICES, null))
                        : ApplicationItems.grants(Role.READER, application)));
    }

    /** Returns a grant on a key, a prefix or all keys; empty for any other range, which no grant can express. */
    public static Optional<Grant> onKeys(Role role, KeyRange range) {
        if (range.equals(KeyRange.ALL)) {
            return Optional.of(new Grant(role, Kind.KV, null));
        }
        return range.isSingleKey() || KeyNames.isPrefix(range)
                ? Optional.of(new Grant(role, Kind.KV, KeyNames.of(range)))
                : Optional.empty();
    }

    /** Parses the output of {@link #toString}, such as {@code editor items/orders-*}. */
    public static Grant parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw refused(text);
        }
        return new Grant(choice(Role.class, parts.group(1), text),
                parts.group(2) == null ? null : choice(Kind.class, parts.group(2), text), parts.group(3));
    }

    private static <E extends Enum<E>> E choice(Class<E> type, String label, String text) {
        return Arrays.stream(type.getEnumConstants()).filter(one -> one.name().toLowerCase(Locale.ROOT).equals(label))
                .findFirst().orElseThrow(() -> refused(text));
    }

    private static InvalidArgumentException refused(String text) {
        return new InvalidArgumentException("grant", text,
                "a role, and what it is on unless that is the whole namespace: editor, or editor items/orders-*");
    }

    /** Returns the key range that it covers, empty if it is on other resources. */
    public Optional<KeyRange> keys() {
        return kind == null || kind == Kind.KV
                ? Optional.of(name == null ? KeyRange.ALL : KeyNames.parse(name))
                : Optional.empty();
    }

    /** Returns whether it covers a scope in its namespace. */
    boolean covers(@Nullable Kind where, @Nullable String what) {
        if (duty != null) {
            return false;
        }
        if (kind == null || stem().isEmpty()) {
            return kind == null || kind == where;
        }
        return kind == where && what != null && (isPrefix() ? what.startsWith(stem()) : what.equals(stem()));
    }

    boolean isPrefix() {
        return name != null && name.endsWith("*");
    }

    /** Returns the name or prefix; empty for all. */
    String stem() {
        return name == null ? "" : isPrefix() ? name.substring(0, name.length() - 1) : name;
    }

    @Override
    public String toString() {
        return role.label() + (kind == null ? "" : " " + kind.label())
                + (duty != null ? "/" + duty.prefix + Objects.toString(name, "") : name == null ? "" : "/" + name);
    }
}
