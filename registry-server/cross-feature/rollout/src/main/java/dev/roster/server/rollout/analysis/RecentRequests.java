package dev.roster.server.rollout.analysis;

import dev.roster.server.registry.name.ServiceName;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the instances of a service have reported lately.
 *
 * @param served null if they have reported no requests
 * @param instances the spans of each, oldest first
 * @param calls those that they have made, by the called service
 */
public record RecentRequests(@Nullable ErrorRate served, Map<String, List<RequestSpan>> instances,
        Map<ServiceName, ErrorRate> calls) {

    static final RecentRequests NONE = new RecentRequests(null, Map.of(), Map.of());
}
