package dev.roster.server.argument;

/** Where a grant applies: in one namespace, or in those of a pattern. */
public sealed interface NamespaceSelector extends Comparable<NamespaceSelector>
        permits NamespaceName, NamespacePattern {
    /** Rejects any other text with {@link InvalidArgumentException}, field {@code namespace}. */
    static NamespaceSelector parse(String text) {
        return text.contains("*") ? new NamespacePattern(text) : new NamespaceName(text);
    }

    String value();

    /** Returns whether every name that another one matches is matched by this one. */
    boolean covers(NamespaceSelector other);

    @Override
    default int compareTo(NamespaceSelector other) {
        return value().compareTo(other.value());
    }
}
