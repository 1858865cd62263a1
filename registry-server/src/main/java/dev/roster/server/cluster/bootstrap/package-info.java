/**
 * Where the other members are: named in the settings, found by DNS, or registered at a discovery URL. It only answers that
 * question; who is a member of the cluster is said by its log.
 */
@NullMarked
package dev.roster.server.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
