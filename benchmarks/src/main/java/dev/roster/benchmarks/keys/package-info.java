/** Keys through etcd's gRPC API: Roster beside etcd, asked by the same client. */
@NullMarked
package dev.roster.benchmarks.keys;

import org.jspecify.annotations.NullMarked;
