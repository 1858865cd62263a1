/** Roster beside a real Nacos, both asked by Nacos' own client. */
@NullMarked
package dev.roster.benchmarks.nacos;

import org.jspecify.annotations.NullMarked;
