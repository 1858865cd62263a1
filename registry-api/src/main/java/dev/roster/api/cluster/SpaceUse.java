package dev.roster.api.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The memory usage of one namespace, application, service, item or other kind of data.
 *
 * @param kind {@code namespace}, {@code application}, {@code service}, {@code item}, {@code keys}, {@code coordination} (such as a queue) or {@code other}
 * @param namespace null for data of the whole cluster
 * @param name null for the kind {@code namespace}
 * @param bytes history included
 * @param historyBytes of the versions of items that are not current
 */
public record SpaceUse(String kind, @Nullable String namespace, @Nullable String name, long bytes, long historyBytes) {}
