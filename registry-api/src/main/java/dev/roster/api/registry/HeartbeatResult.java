package dev.roster.api.registry;

import java.util.List;

/**
 * The result of a batch of heartbeats.
 *
 * @param missing those that are not registered, or not any more, in request order: they have to register again
 */
public record HeartbeatResult(List<InstanceName> missing) {
    public HeartbeatResult {
        missing = List.copyOf(missing);
    }
}
