/** The server as a whole: its start, its memory, and all tables that compare it with etcd through the network. */
@NullMarked
package dev.roster.benchmarks.server;

import org.jspecify.annotations.NullMarked;
