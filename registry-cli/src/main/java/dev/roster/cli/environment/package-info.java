/** The commands for environments as a whole. */
@NullMarked
package dev.roster.cli.environment;

import org.jspecify.annotations.NullMarked;
