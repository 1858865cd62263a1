/** Mirrors the services that ZooKeeper clients announce through Curator's discovery into the registry. */
@NullMarked
package dev.roster.server.curator;

import org.jspecify.annotations.NullMarked;
