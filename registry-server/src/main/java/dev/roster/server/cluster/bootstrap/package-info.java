/**
 * Finds the initial members: from the settings, in DNS, or at a discovery URL. It only locates them; the cluster's log
 * determines membership.
 */
@NullMarked
package dev.roster.server.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
