/**
 * Routing rules and lanes, as the server and the starter both interpret them. Not wire records, and not for applications.
 *
 * <p>The rules of a service are an ordinary configuration item, so review, history, promotion and backups apply to them.
 */
@NullMarked
package dev.roster.routing;

import org.jspecify.annotations.NullMarked;
