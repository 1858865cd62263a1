package dev.roster.api.logging;

import java.util.List;

/**
 * A temporary log level of a service or of one of its instances.
 *
 * @param level one for all instances is active once any has confirmed it, and has the first error that one has reported
 * @param confirmed how many instances have confirmed that it is in effect
 * @param instances the ids of those that it is for now
 */
public record ServiceLogLevel(String namespace, String service, TemporaryLogLevel level, int confirmed,
        List<String> instances) {
    public ServiceLogLevel {
        instances = List.copyOf(instances);
    }
}
