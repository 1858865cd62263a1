/**
 * Finds out why the requests of a service fail, for the overviews, the command line, notifications and automatic undo. The rules are in
 * {@code docs/internals/activity.md}.
 */
@NullMarked
package dev.roster.server.rollout.cause;

import org.jspecify.annotations.NullMarked;
