/** One cluster with up to a million instances. */
@NullMarked
package dev.roster.benchmarks.instances;

import org.jspecify.annotations.NullMarked;
