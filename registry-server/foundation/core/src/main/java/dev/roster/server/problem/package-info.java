/** Errors as callers see them, independent of the protocol. Each edge translates a report into its own wire form. */
@NullMarked
package dev.roster.server.problem;

import org.jspecify.annotations.NullMarked;
