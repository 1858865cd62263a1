/** Flag evaluation by JMH. */
@NullMarked
package dev.roster.benchmarks.flags;

import org.jspecify.annotations.NullMarked;
