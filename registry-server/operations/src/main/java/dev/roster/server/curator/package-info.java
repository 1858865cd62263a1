/** Mirrors the services that ZooKeeper clients announce through Curator's discovery or Dubbo into the registry. */
@NullMarked
package dev.roster.server.curator;

import org.jspecify.annotations.NullMarked;
