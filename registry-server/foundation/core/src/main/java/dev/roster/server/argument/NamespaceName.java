package dev.roster.server.argument;

/**
 * Name of a namespace: 1 to 63 lower-case letters, digits and hyphens, beginning and ending with a letter or a digit,
 * so that it can be part of a DNS name. Namespaces exist implicitly: one is there when something is in it.
 *
 * @param value the name; upper case is rejected, not folded, so that each name has one spelling
 */
public record NamespaceName(String value) implements NamespaceSelector {

    private static final NameForm FORM = NameForm.ofLowerCase("-", 63);

    /** The namespace used when none is given. */
    public static final NamespaceName DEFAULT = new NamespaceName("default");

    /** Rejects an invalid name with {@link InvalidArgumentException}, field {@code namespace}. */
    public NamespaceName {
        if (!FORM.accepts(value)) {
            throw new InvalidArgumentException("namespace", value,
                    "1 to 63 lower-case letters, digits and hyphens, beginning and ending with a letter or a digit");
        }
    }

    public static boolean isValid(String name) {
        return FORM.accepts(name);
    }

    @Override
    public boolean covers(NamespaceSelector other) {
        return equals(other);
    }

    @Override
    public String toString() {
        return value;
    }
}
