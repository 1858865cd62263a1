package dev.roster.api.cluster;

import java.util.List;

/**
 * The store's space usage, as one member counts it.
 *
 * @param bytes all that counts against the limit; the lists leave out leases and decoded copies
 * @param maxBytes the limit
 * @param full whether data that keeps growing is rejected
 * @param diskFull whether the disk of this member is nearly full
 * @param namespaces the 100 largest namespaces, the largest first
 * @param applications the 100 largest applications, each with its service and items
 * @param users the 100 largest services, items and other data, the largest first
 */
public record ClusterSpace(long bytes, long maxBytes, boolean full, boolean diskFull, List<SpaceUse> namespaces,
        List<SpaceUse> applications, List<SpaceUse> users) {}
