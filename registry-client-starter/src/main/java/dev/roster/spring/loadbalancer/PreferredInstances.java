package dev.roster.spring.loadbalancer;

import dev.roster.spring.discovery.InstanceMetadata;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** Of the instances of a service, those that have the required tags; of these, those of the own zone if there are any. */
record PreferredInstances(Set<String> requiredTags, @Nullable String zone) {

    List<ServiceInstance> tagged(List<ServiceInstance> all) {
        return requiredTags.isEmpty()
                ? all
                : all.stream().filter(instance -> InstanceMetadata.tags(instance).containsAll(requiredTags)).toList();
    }

    List<ServiceInstance> nearest(List<ServiceInstance> all) {
        if (zone == null) {
            return all;
        }
        List<ServiceInstance> near = all.stream()
                .filter(instance -> zone.equalsIgnoreCase(InstanceMetadata.find(instance, InstanceMetadata.ZONE)))
                .toList();
        return near.isEmpty() ? all : near;
    }
}
