/**
 * The API v3 of etcd. Each of its calls is defined once, as a {@link dev.roster.server.protocol.etcd.v3.Call}, and this package serves it
 * by gRPC and by the JSON gateway, with etcd's headers and error texts. What the calls do is in the packages below, which this one does
 * not know.
 *
 * <p>Limits and differences from etcd are in docs/reference/etcd.md. The reasons for the deliberate ones:
 * <ul>
 * <li>Members report 3.6.5, because clients choose features by version.
 * <li>A compaction only hides history, because other protocols share it.
 * <li>Progress is reported often, so that an idle watcher can resume within the history. A progress response waits for
 *     all watchers, because clients resume from its revision.
 * <li>An unknown outcome is {@code UNKNOWN}, because some clients repeat a write after {@code UNAVAILABLE}. Lock and
 *     Election keep specific codes, so that clients know what to retry.
 * <li>Some behavior of etcd 3.4 is not copied: it loses deletions at a compacted revision, sorts only the first keys of
 *     a limited range, overlooks some conflicting deletions in a transaction, and keeps notifying a watcher that has
 *     lost its permission.
 * <li>{@code member add} is rejected, because a member needs a name, which the request lacks.
 * <li>A snapshot holds all of Roster, so that keys are restored with their users and grants.
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.etcd.v3;

import org.jspecify.annotations.NullMarked;
