/** The entry point of the command line, with the list of its commands. */
@NullMarked
package dev.roster.cli;

import org.jspecify.annotations.NullMarked;
