package dev.roster.api.registry;

/**
 * A namespace that has instances on a host, or has it in maintenance.
 *
 * @param namespace its name
 * @param instances how many of the instances that the caller may read are on the host
 * @param inMaintenance whether the host is in maintenance there
 */
public record HostNamespace(String namespace, int instances, boolean inMaintenance) {}
