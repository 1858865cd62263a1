/**
 * A member's decoded copy of the registry of a namespace, for protocols that respond on a connection's I/O thread.
 *
 * <p>Offers {@link dev.roster.server.registry.index.RegistryIndexes}. Only reads the store, and knows no protocol. Its
 * maps are persistent: a change copies one path of a tree, so a snapshot costs nothing and readers take no lock.
 */
@NullMarked
package dev.roster.server.registry.index;

import org.jspecify.annotations.NullMarked;
