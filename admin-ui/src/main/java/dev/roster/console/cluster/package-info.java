/**
 * The cluster.
 *
 * Purpose: tells whether a member may fail and how near limits are; changes members, backs up and restores. Must not know: namespaces.
 */
@NullMarked
package dev.roster.console.cluster;

import org.jspecify.annotations.NullMarked;
