/**
 * Who may still write when the store is full, or a disk nearly so.
 *
 * <h2>Design</h2>
 *
 * <p>The store counts as full shortly before its limit. The rest, and a sixteenth beyond the limit, is the
 * {@link dev.roster.server.capacity.Reserve}. From then on every {@code Owner} may grow by a small share of it, so the one who
 * keeps pushing stops at once, and the others go on. {@code Growth} is net, and is read from the history: an instance that leaves
 * makes room for its replacement, whichever member it used. Callers who have added little may go beyond a share, because several
 * may write to one owner.
 *
 * <p>A step that handles an incident is charged to its caller instead, because the owner may be the cause. Each {@code Tier} ends
 * at another size, so that large values leave room for small ones, and everything leaves room for small steps of an incident.
 *
 * <p>Each member decides before it proposes, so nothing is stored and no message is needed. A member that restarts begins
 * with new shares; the tiers still bound the total. The engine enforces only the end of the reserve.
 *
 * <p>The {@link dev.roster.server.capacity.DiskReserve} has the same owners and callers, but counts all that this member writes
 * to the log.
 *
 * <p>Rejected: refusing the largest owners, which would stop a large application that has not grown. Counting old versions against
 * the disk: they are in the heap until the next snapshot, which may fail, and a restore reads them all into it.
 */
@NullMarked
package dev.roster.server.capacity;

import org.jspecify.annotations.NullMarked;
