package dev.roster.api.registry;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The streams and protocol clients that subscribe to a service, at any member.
 *
 * @param namespace namespace of the service
 * @param service name of the service
 * @param revision a store revision of the responding member, for comparison
 * @param acknowledging how many of them acknowledge
 * @param silent how many do not
 * @param subscribers the subscribers, furthest behind first; possibly not all
 * @param unheardMembers members that did not respond, whose subscribers are unknown
 * @param incomplete true if a member may have left protocol clients out for lack of room, otherwise null
 */
public record ServiceSubscribers(String namespace, String service, long revision, int acknowledging, int silent,
        List<Subscriber> subscribers, List<String> unheardMembers, @Nullable Boolean incomplete) {

    public ServiceSubscribers {
        subscribers = List.copyOf(subscribers);
        unheardMembers = List.copyOf(unheardMembers);
    }
}
