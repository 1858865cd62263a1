/**
 * Consul's agent, catalog, health and status, on the registry. A service of Consul is a persistent instance whose
 * origin keeps what Roster has no field for. Responses show the instances of every origin.
 */
@NullMarked
package dev.roster.server.protocol.consul.catalog;

import org.jspecify.annotations.NullMarked;
