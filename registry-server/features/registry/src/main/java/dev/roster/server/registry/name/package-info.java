/** The names and keys of services, instances and checks, and the rules for host names and free text. */
@NullMarked
package dev.roster.server.registry.name;

import org.jspecify.annotations.NullMarked;
