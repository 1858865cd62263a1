/** Copies an environment as a whole. */
@NullMarked
package dev.roster.server.namespaces.copy;

import org.jspecify.annotations.NullMarked;
