package dev.roster.api.overview;

import dev.roster.api.registry.InstanceStatus;
import org.jspecify.annotations.Nullable;

/**
 * An instance that a search has found.
 *
 * @param namespace its namespace
 * @param service its service
 * @param id its id
 * @param status the effective status
 * @param host its host
 * @param port its main port
 * @param originalName the service's name in another protocol, null unless it differs
 */
public record InstanceHit(String namespace, String service, String id, InstanceStatus status, String host, int port,
        @Nullable String originalName) {}
