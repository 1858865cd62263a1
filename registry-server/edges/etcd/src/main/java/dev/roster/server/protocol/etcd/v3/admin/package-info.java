/**
 * The services Auth, Cluster and Maintenance of etcd's API v3. They reach beyond the namespace of the protocol, so
 * every change, and every export of the state, requires a server-wide admin.
 */
@NullMarked
package dev.roster.server.protocol.etcd.v3.admin;

import org.jspecify.annotations.NullMarked;
