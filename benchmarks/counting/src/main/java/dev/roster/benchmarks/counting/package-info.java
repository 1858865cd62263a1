/** What counting its requests costs an application. */
@NullMarked
package dev.roster.benchmarks.counting;

import org.jspecify.annotations.NullMarked;
