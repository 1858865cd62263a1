package dev.roster.api.cluster;

import java.util.List;

/**
 * What takes the space of the store, as one member counts it.
 *
 * @param bytes all that counts against the limit; the lists leave out leases and decoded copies
 * @param maxBytes the limit
 * @param full whether data that keeps growing is rejected
 * @param namespaces the 100 largest namespaces, the largest first
 * @param users the 100 largest services, items and other data, the largest first
 */
public record ClusterSpace(long bytes, long maxBytes, boolean full, List<SpaceUse> namespaces, List<SpaceUse> users) {}
