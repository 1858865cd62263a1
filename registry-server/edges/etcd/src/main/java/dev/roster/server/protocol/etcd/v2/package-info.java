/**
 * Version 2 of etcd's API as etcd 3.4 serves it, and the probe paths of etcd 3.6. The rules of the keys are in
 * {@code kv.etcd2}; members, users and roles are those that version 3 shows.
 *
 * <p>Paths, errors and differences from etcd are in docs/reference/etcd.md. The reasons for the deliberate ones:
 * <ul>
 * <li>A new leader extends overdue keys. No client can refresh one during an election, which must not deregister live
 *     services.
 * <li>A listing shows values, so it needs a grant on everything in the directory.
 * <li>There are no CORS headers, because web pages must not use the anonymous role.
 * <li>A full store stays healthy, because clients must reach a member to delete keys.
 * <li>A {@code PUT} of a user or role is not atomic, because users, groups and grants are stored separately.
 * </ul>
 */
@NullMarked
package dev.roster.server.protocol.etcd.v2;

import org.jspecify.annotations.NullMarked;
