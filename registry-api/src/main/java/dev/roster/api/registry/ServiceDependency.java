package dev.roster.api.registry;

/**
 * Somebody who follows a service.
 *
 * @param follower a service of the same namespace, or else the caller whose credentials the streams were begun with
 * @param registered whether the follower is a service
 * @param service the service that is followed
 * @param streams by how many streams
 */
public record ServiceDependency(String follower, boolean registered, String service, int streams) {}
