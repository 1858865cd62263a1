/**
 * Consul's agent, catalog, health and status, on the registry. A service of Consul is a persistent instance whose
 * origin keeps what Roster has no field for. Responses show the instances of every origin.
 *
 * <p>Roster's agent names its host in a header ({@code HostAgent}). Its services are on that host's node, and calls
 * below {@code agent} omit those of other such hosts. The header only narrows what the connection's address reaches, so
 * forging it gives no access to another node's services. Their active checks are stored as TTL checks, beside one for
 * {@code serfHealth}, which therefore counts towards the limit. A redefined check keeps its status until its first
 * result. A later registration without the agent drops these checks.
 *
 * <p>A Nomad client removes the {@code _nomad-} services that it does not run, so these are listed only for the user
 * who registered them.
 *
 * <p>The behavior that clients see is in docs/reference/consul.md.
 */
@NullMarked
package dev.roster.server.protocol.consul.catalog;

import org.jspecify.annotations.NullMarked;
