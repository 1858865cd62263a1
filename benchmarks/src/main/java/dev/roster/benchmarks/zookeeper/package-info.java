/** Roster beside ZooKeeper, through ZooKeeper's client. */
@NullMarked
package dev.roster.benchmarks.zookeeper;

import org.jspecify.annotations.NullMarked;
