/** The cost of routing rules for a caller. */
@NullMarked
package dev.roster.benchmarks.routing;

import org.jspecify.annotations.NullMarked;
