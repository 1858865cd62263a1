package dev.roster.api.cluster;

import java.time.Duration;

/**
 * The leader's view of the leases that keep instances and other data alive.
 *
 * @param leases the number of leases
 * @param overdue how many of them were not renewed in time
 * @param heldBack whether self-preservation suspends their expiry because so many are overdue
 * @param heldFor how long self-preservation has been active; zero if it is not
 */
public record LeaseStatus(int leases, int overdue, boolean heldBack, Duration heldFor) {}
