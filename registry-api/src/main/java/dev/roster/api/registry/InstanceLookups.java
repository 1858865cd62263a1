package dev.roster.api.registry;

import java.util.List;

/**
 * The services of its namespace that an instance has looked up since its start. Whether it calls them is not known.
 *
 * @param services at most 100 names
 * @param omitted how many more there are, including those that the caller may not read
 */
public record InstanceLookups(List<String> services, Integer omitted) {

    /** Limit (Service discovery): Looked-up services in an instance's report. */
    public static final int MAX_SERVICES = 100;

    public InstanceLookups {
        services = services == null ? List.of() : List.copyOf(services);
        omitted = omitted == null ? 0 : omitted;
    }
}
