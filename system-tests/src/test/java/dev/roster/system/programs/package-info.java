/** Unmodified programs that were written for other servers, on a cluster of Roster that fails and restarts. */
@NullMarked
package dev.roster.system.programs;

import org.jspecify.annotations.NullMarked;
