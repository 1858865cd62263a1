/** Explains the health of services and the recent changes of their instances. Only reads the store. */
@NullMarked
package dev.roster.server.registry.health;

import org.jspecify.annotations.NullMarked;
