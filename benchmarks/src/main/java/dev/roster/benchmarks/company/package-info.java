/** What each feature costs in a usual company, and at ten times its size. */
@NullMarked
package dev.roster.benchmarks.company;

import org.jspecify.annotations.NullMarked;
