/** Shows in the registry the services that ZooKeeper's clients announce by znodes. */
@NullMarked
package dev.roster.server.curator;

import org.jspecify.annotations.NullMarked;
