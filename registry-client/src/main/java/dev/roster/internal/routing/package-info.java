/** Edits of routing items, for the console and the command line. Not for applications. */
@NullMarked
package dev.roster.internal.routing;

import org.jspecify.annotations.NullMarked;
