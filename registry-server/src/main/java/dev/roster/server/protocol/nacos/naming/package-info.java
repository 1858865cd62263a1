/** Nacos' naming service on the registry: instances that live by a connection, by beats or for good, lookups, and pushes. */
@NullMarked
package dev.roster.server.protocol.nacos.naming;

import org.jspecify.annotations.NullMarked;
