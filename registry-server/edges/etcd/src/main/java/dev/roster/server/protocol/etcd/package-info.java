/**
 * What both versions of etcd's API share: Roster's members, users, groups and grants as etcd's members, users, roles
 * and permissions. It knows no wire format. Anything without an equivalent in Roster is rejected with the reason, never
 * widened or faked.
 */
@NullMarked
package dev.roster.server.protocol.etcd;

import org.jspecify.annotations.NullMarked;
