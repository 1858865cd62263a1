package dev.roster.spring.config;

/**
 * The name of a configuration item, qualified by its namespace.
 *
 * @param namespace namespace of the item
 * @param name name within the namespace
 */
public record ItemName(String namespace, String name) {

    /**
     * Parses a location such as {@code limits}, an item of the application's namespace, or {@code shared/limits}.
     *
     * @param text split at its first slash, if any
     */
    public static ItemName parse(String text, String ownNamespace) {
        int slash = text.indexOf('/');
        return slash < 0
                ? new ItemName(ownNamespace, text)
                : new ItemName(text.substring(0, slash), text.substring(slash + 1));
    }

    /** Returns the name alone for an item of the application's namespace, else with its namespace. */
    public String shownIn(String ownNamespace) {
        return namespace.equals(ownNamespace) ? name : namespace + "/" + name;
    }

    @Override
    public String toString() {
        return "configuration '" + name + "' of Roster's namespace '" + namespace + "'";
    }
}
