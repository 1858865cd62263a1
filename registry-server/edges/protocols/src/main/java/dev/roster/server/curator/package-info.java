/**
 * Mirrors the services that ZooKeeper clients announce through Curator's discovery or Dubbo into the registry.
 *
 * <p>The mapping of znodes to instances is in docs/reference/zookeeper.md.
 */
@NullMarked
package dev.roster.server.curator;

import org.jspecify.annotations.NullMarked;
