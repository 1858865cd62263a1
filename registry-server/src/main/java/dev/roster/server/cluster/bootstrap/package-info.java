/**
 * Finds the initial members: from the settings, in DNS, or at a discovery URL. It only locates them; the cluster's log
 * determines membership.
 *
 * <p>DNS is polled every second until two lookups agree and contain this member and the expected number. Without that
 * number, members could start while records are still being created.
 */
@NullMarked
package dev.roster.server.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
