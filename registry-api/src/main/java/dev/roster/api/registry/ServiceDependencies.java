package dev.roster.api.registry;

import java.util.List;
/**
 * Who follows which service of a namespace now.
 *
 * @param namespace the namespace
 * @param dependencies by service and follower
 * @param complete false if there are more than are listed
 * @param unheardMembers members that did not answer: who follows services by them is not known
 */
public record ServiceDependencies(String namespace, List<ServiceDependency> dependencies, boolean complete,
        List<String> unheardMembers) {
    public ServiceDependencies {
        dependencies = List.copyOf(dependencies);
        unheardMembers = List.copyOf(unheardMembers);
    }
}
