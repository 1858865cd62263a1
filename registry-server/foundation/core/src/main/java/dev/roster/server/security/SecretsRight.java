package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The right to read configuration secrets, in all namespaces or in named ones. No role includes it.
 *
 * @param everywhere all namespaces, including future ones
 * @param namespaces their names; empty if {@code everywhere} is set
 */
public record SecretsRight(boolean everywhere, SortedSet<NamespaceName> namespaces) {

    /**
     * Limit (Security): Namespaces in {@code secretNamespaces}.
     *
     * <p>For more, use the right for all.
     */
    public static final int MAX_NAMESPACES = 100;

    public static final SecretsRight NONE = new SecretsRight(false, Collections.emptySortedSet());

    public static final SecretsRight EVERYWHERE = new SecretsRight(true, Collections.emptySortedSet());

    /**
     * Rejects both forms together, or too many names, with {@link InvalidArgumentException}, field
     * {@code secretNamespaces}.
     */
    public SecretsRight {
        if (everywhere && !namespaces.isEmpty()) {
            throw new InvalidArgumentException("secretNamespaces", text(namespaces),
                    "none, since secrets is true and means all namespaces");
        }
        namespaces = Collections.unmodifiableSortedSet(new TreeSet<>(namespaces));
    }

    public static SecretsRight of(Set<NamespaceName> namespaces) {
        return new SecretsRight(false, new TreeSet<>(namespaces));
    }

    public boolean isNone() {
        return !everywhere && namespaces.isEmpty();
    }

    public boolean includes(NamespaceName namespace) {
        return everywhere || namespaces.contains(namespace);
    }

    /** Returns whether it covers every namespace that another right covers. */
    public boolean includes(SecretsRight other) {
        return everywhere || (!other.everywhere && namespaces.containsAll(other.namespaces));
    }

    /** Returns the intersection. */
    SecretsRight within(SecretsRight other) {
        if (everywhere || other.everywhere) {
            return everywhere ? other : this;
        }
        SortedSet<NamespaceName> both = new TreeSet<>(namespaces);
        both.retainAll(other.namespaces);
        return of(both);
    }

    /** Returns the right to the namespaces of both. */
    SecretsRight and(SecretsRight other) {
        if (includes(other) || other.everywhere) {
            return includes(other) ? this : other;
        }
        SortedSet<NamespaceName> all = new TreeSet<>(namespaces);
        all.addAll(other.namespaces);
        return of(all);
    }

    /** Rejects a right that is too long to be given at once. Those of several groups may add up to more. */
    void checkSize() {
        if (namespaces.size() > MAX_NAMESPACES) {
            throw new InvalidArgumentException("secretNamespaces", namespaces.size() + " namespaces",
                    "at most " + MAX_NAMESPACES);
        }
    }

    @Override
    public String toString() {
        return everywhere ? "of all namespaces" : namespaces.isEmpty() ? "none" : "of " + text(namespaces);
    }

    private static String text(SortedSet<NamespaceName> namespaces) {
        return namespaces.stream().map(NamespaceName::value).collect(Collectors.joining(", "));
    }
}
