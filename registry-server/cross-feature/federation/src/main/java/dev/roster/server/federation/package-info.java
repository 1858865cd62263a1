/**
 * Federation of data centers: a cluster follows namespaces of others, and lets others follow its own.
 * {@code ChangeExport} serves changes, {@code Link} fetches and stores copies; {@code Failover} turns these into
 * instances, and {@code Promotion} into change sets. {@code LinkWatch} tracks link state. Only the leader writes.
 *
 * <p>Keys below {@code federation/}; namespaces are named as they are here:
 *
 * <ul>
 *   <li>{@code from/<data center>/position}: the replication position. Every write of copies compares and writes it;
 *   <li>{@code from/<data center>/instance/<namespace>/<service>!<id>}: the copy of a healthy instance;
 *   <li>{@code from/<data center>/declared/<namespace>/<service>!<id>}: its long tags and metadata, if it has any;
 *   <li>{@code from/<data center>/item/<namespace>/<name>}: the copy of an item, with its secrets masked;
 *   <li>{@code from/<data center>/arrival/<namespace>/<name>}: the copy has changed or gone, and awaits a decision;
 *   <li>{@code failover/<namespace>/<service>}: the service has failover instances, from which data center and since
 *       when;
 *   <li>{@code link/<followed or follower>/<data center>}: whether the link works, and since when.
 * </ul>
 *
 * <p>An untouched proposal is rebased when the local item changes, and what exceeds one change set follows in the next.
 * A new proposal abandons rejected ones, unless a person has saved a draft in them. A document is held if its secrets
 * cannot be matched: the same property twice, or several in XML or text. Held items are retried when the namespace
 * changes on either side.
 *
 * <h2>Design</h2>
 * <ul>
 * <li>The link. The leader asks {@code POST /api/v1/datacenters/changes} again and again on one connection. A response
 *     is a page of changes, or nothing after a second. So each request acknowledges the page before, and each side
 *     notices when the other falls silent.
 * <li>The position. A page is stored by one transaction with the other's revision and cluster id, if the stored
 *     position is still the one that was asked from. That keeps a deposed leader out. If the other cluster cannot
 *     continue from there, it sends pages of a snapshot.
 * <li>Services. Copies of healthy instances lie below {@code federation/}, without leases. While a service has no
 *     healthy instance of its own, the leader writes those of the first data center that has some into the registry:
 *     persistent instances with the origin {@code federation}. These failover instances are never sent on, so nothing
 *     echoes. A data center with a broken link comes last.
 * <li>Configuration. Documents travel with their secrets masked, and get the local item's secrets by property. They are
 *     kept in one change set in review. It follows newer versions until a person touches it; then these wait for the
 *     next one.
 * <li>Lag is the time from a request until its response is stored, less the time for which the other says that it
 *     waited. Only lengths of time cross the link.
 * <li>Bounds. Copies have a size limit for each data center. A page without changes is not stored, unless the position
 *     is 10,000 revisions ahead.
 * <li>Both sides opt in. A cluster names its followers and their users.
 * </ul>
 *
 * <p>Rejected alternatives: The watch stream names services one by one, and its writer learns of a dead link only when
 * TCP gives up. Choosing at each read would switch at the very revision of the failure, but in every reader, the index
 * and the shared responses. One Raft group over both stops one side when the link breaks. A change set for each
 * publication leaves many that are outdated by the first that is published.
 *
 * <p>Failover takes one write after the last local instance has failed; for that moment a lookup finds none. Failover
 * instances count as healthy instances everywhere, so failover has a metric of its own. Versions between two pages are
 * passed over: the newest state arrives.
 */
@NullMarked
package dev.roster.server.federation;

import org.jspecify.annotations.NullMarked;
