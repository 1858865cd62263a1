package dev.roster.api.registry;

import java.util.List;
/**
 * The current subscriptions to the services of a namespace.
 *
 * @param namespace the namespace
 * @param dependencies by service and subscriber
 * @param complete false if there are more than are listed
 * @param unheardMembers members that did not respond, whose subscribers are unknown
 */
public record ServiceDependencies(String namespace, List<ServiceDependency> dependencies, boolean complete,
        List<String> unheardMembers) {
    public ServiceDependencies {
        dependencies = List.copyOf(dependencies);
        unheardMembers = List.copyOf(unheardMembers);
    }
}
