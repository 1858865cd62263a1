package dev.roster.api.kubernetes;

import java.util.List;

/**
 * The Kubernetes controllers that have reported to a namespace.
 *
 * @param controllers ordered by the name of their cluster
 */
public record ControllerListing(List<ControllerStatus> controllers) {

    public ControllerListing {
        controllers = List.copyOf(controllers);
    }
}
