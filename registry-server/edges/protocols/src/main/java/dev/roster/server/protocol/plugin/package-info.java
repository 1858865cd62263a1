/**
 * How a protocol plugs into the server: a record of {@link dev.roster.server.protocol.plugin.PortProperties}, and
 * {@code *Configuration} classes with beans of {@code Routes}, both in the protocol's own packages.
 */
@NullMarked
package dev.roster.server.protocol.plugin;

import org.jspecify.annotations.NullMarked;
