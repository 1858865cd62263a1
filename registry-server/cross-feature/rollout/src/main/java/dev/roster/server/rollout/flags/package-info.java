/**
 * Feature flags. A flag set is an ordinary configuration item, so review, history, grants, promotion and backups need no
 * code here. This package validates sets, serves them for remote evaluation, and tracks their use under
 * {@code flag-uses/<namespace>/<set>}.
 */
@NullMarked
package dev.roster.server.rollout.flags;

import org.jspecify.annotations.NullMarked;
