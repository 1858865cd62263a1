/**
 * The services Auth, Cluster and Maintenance of etcd's API v3. They reach beyond the namespace of the protocol, so whatever changes
 * something, or hands out the state, is for admins of the whole server.
 */
@NullMarked
package dev.roster.server.protocol.etcd.v3.admin;

import org.jspecify.annotations.NullMarked;
