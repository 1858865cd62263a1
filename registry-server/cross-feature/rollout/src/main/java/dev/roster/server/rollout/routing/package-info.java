/**
 * Routing rules on the server: their validation, their effect on weights, and a report for the console. Callers apply
 * the rules themselves; nothing here is stored.
 */
@NullMarked
package dev.roster.server.rollout.routing;

import org.jspecify.annotations.NullMarked;
