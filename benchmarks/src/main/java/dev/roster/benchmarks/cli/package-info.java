/** The start-up time of the command line. */
@NullMarked
package dev.roster.benchmarks.cli;

import org.jspecify.annotations.NullMarked;
