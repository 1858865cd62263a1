/** Safe rollouts of code: routing rules, canaries and feature flags. Each is stored as a configuration item. */
@NullMarked
package dev.roster.server.rollout;

import org.jspecify.annotations.NullMarked;
