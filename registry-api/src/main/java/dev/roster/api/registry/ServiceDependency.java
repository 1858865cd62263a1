package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * A subscriber's dependency on a service.
 *
 * @param follower the subscriber: a service of the same namespace, or else the caller whose credentials the streams
 *     were opened with
 * @param registered whether the subscriber is a service
 * @param service the service that is watched
 * @param streams by how many streams and protocol clients
 * @param followerOriginalName the subscriber's name in another protocol, null unless it differs
 * @param serviceOriginalName the service's name in another protocol, null unless it differs
 * @param callsPerMinute the calls that the subscriber has reported in the last minute; null if none are known
 * @param errorsPerMinute how many of them failed; null likewise
 */
public record ServiceDependency(String follower, boolean registered, String service, int streams,
        @Nullable String followerOriginalName, @Nullable String serviceOriginalName, @Nullable Long callsPerMinute,
        @Nullable Long errorsPerMinute) {}
