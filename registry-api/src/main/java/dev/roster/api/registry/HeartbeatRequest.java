package dev.roster.api.registry;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch of heartbeats for many instances.
 *
 * @param instances the instances, 1 to 1,000; required
 */
public record HeartbeatRequest(@Nullable List<Target> instances) {

    /**
     * Names an instance.
     *
     * @param namespace namespace of the service; null means {@code default}
     * @param service name of the service; required
     * @param id id of the instance; required
     */
    public record Target(@Nullable String namespace, @Nullable String service, @Nullable String id) {}
}
