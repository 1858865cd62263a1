/**
 * What both versions of etcd's API share: Roster's members, users, groups and grants as etcd's members, users, roles and permissions. It
 * knows no wire format. What Roster has no equal for is refused with the reason, never widened or feigned.
 */
@NullMarked
package dev.roster.server.protocol.etcd;

import org.jspecify.annotations.NullMarked;
