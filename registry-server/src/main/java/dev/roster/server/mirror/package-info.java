/** Shows in the registry the services that ZooKeeper's clients announce by znodes. */
@NullMarked
package dev.roster.server.mirror;

import org.jspecify.annotations.NullMarked;
