/** What the pages of the console weigh, and how long the server takes for them. */
@NullMarked
package dev.roster.benchmarks.console;

import org.jspecify.annotations.NullMarked;
