package dev.roster.api.registry;

import java.util.List;

/**
 * The configuration items that an instance imports, whether or not they exist.
 *
 * @param client its name among the clients of these items, where its versions and property states are
 * @param items at most 20, each as {@code namespace/name}
 * @param omitted how many more there are, including those that the caller may not read
 */
public record InstanceImports(String client, List<String> items, Integer omitted) {

    /** Limit (Service discovery): Imported items in an instance's report. */
    public static final int MAX_ITEMS = 20;

    public InstanceImports {
        items = items == null ? List.of() : List.copyOf(items);
        omitted = omitted == null ? 0 : omitted;
    }
}
