package dev.roster.api.registry;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A service with its instances at one revision: all of them, or those that were asked for.
 *
 * @param namespace namespace of the service
 * @param service name of the service
 * @param revision the store revision that this shows
 * @param definition the settings of the service, null if it has none
 * @param protection the protection state, in which instance failures are attributed to the checks; computed over all of
 *     its instances
 * @param instances in the requested order, which is by id by default; empty when nothing is registered
 */
public record ServiceInstances(String namespace, String service, long revision, @Nullable ServiceDefinition definition,
        Protection protection, List<Instance> instances) {
    public ServiceInstances {
        instances = List.copyOf(instances);
        protection = protection == null ? Protection.of(definition, instances) : protection;
    }

    /** Creates a service without a definition. */
    public ServiceInstances(String namespace, String service, long revision, List<Instance> instances) {
        this(namespace, service, revision, null, instances);
    }

    /** Creates a service with all its instances, and computes whether it is protected. */
    public ServiceInstances(String namespace, String service, long revision, @Nullable ServiceDefinition definition,
            List<Instance> instances) {
        this(namespace, service, revision, definition, Protection.of(definition, instances), instances);
    }
}
