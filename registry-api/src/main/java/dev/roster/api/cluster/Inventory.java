package dev.roster.api.cluster;

/**
 * How much a cluster or a backup holds, in all namespaces.
 *
 * @param services services that are defined or have an instance
 * @param instances their instances
 * @param items items of configuration that are not deleted
 * @param users users whose password Roster keeps
 * @param keys keys of all trees
 */
public record Inventory(long services, long instances, long items, long users, long keys) {}
