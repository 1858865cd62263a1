package dev.roster.api.overview;

import dev.roster.api.registry.InstanceStatus;
/**
 * An instance that a search has found.
 *
 * @param namespace its namespace
 * @param service its service
 * @param id its id
 * @param status the status that counts
 * @param host where it is called
 * @param port its main port
 */
public record InstanceHit(String namespace, String service, String id, InstanceStatus status, String host, int port) {}
