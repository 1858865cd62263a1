package dev.roster.api.config;

import java.util.List;

/**
 * How the running instances of an application differ from its effective configuration.
 *
 * @param instances how many report on the configuration
 * @param values by property
 * @param complete whether all instances, and all that they have to report, are covered
 */
public record RunningValues(int instances, List<InstanceValue> values, boolean complete) {
    public RunningValues {
        values = List.copyOf(values);
    }
}
