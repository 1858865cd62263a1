/** Curator and ZooKeeper's client, against Roster and against ZooKeeper itself. */
@NullMarked
package dev.roster.system.zookeeper;

import org.jspecify.annotations.NullMarked;
