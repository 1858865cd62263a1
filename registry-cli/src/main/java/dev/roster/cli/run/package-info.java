/** Runs any program with its configuration as environment variables, and keeps it registered. */
@NullMarked
package dev.roster.cli.run;

import org.jspecify.annotations.NullMarked;
