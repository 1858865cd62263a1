package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * Somebody who follows a service.
 *
 * @param follower a service of the same namespace, or else the caller whose credentials the streams were begun with
 * @param registered whether the follower is a service
 * @param service the service that is followed
 * @param streams by how many streams and protocol clients
 * @param followerOriginalName the follower's name in another protocol, null unless it differs
 * @param serviceOriginalName the service's name in another protocol, null unless it differs
 * @param callsPerMinute the calls that the follower has reported in the last minute; null if none are known
 * @param errorsPerMinute how many of them failed; null likewise
 */
public record ServiceDependency(String follower, boolean registered, String service, int streams,
        @Nullable String followerOriginalName, @Nullable String serviceOriginalName, @Nullable Long callsPerMinute,
        @Nullable Long errorsPerMinute) {

    /** Creates one that involves no other protocol. */
    public ServiceDependency(String follower, boolean registered, String service, int streams) {
        this(follower, registered, service, streams, null, null, null, null);
    }
}
