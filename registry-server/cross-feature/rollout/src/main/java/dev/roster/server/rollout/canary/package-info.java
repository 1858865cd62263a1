/**
 * Call statistics and canary analysis.
 *
 * <p>Counts stay in the memory of the member that received them, and are summed when they are needed. Only steps and
 * verdicts are stored. A member that stops takes its counts with it, which leaves a smaller but still valid sample.
 *
 * <p>The plan is part of the service's routing item, but progress is not: a rollback must not depend on Git or a review,
 * and publishing the same item again must not revive a version that was rolled back. For that, a {@code VersionHistory}
 * outlasts the plans. Callers get it with the service's instances, and {@link dev.roster.routing.Routes} applies it.
 */
@NullMarked
package dev.roster.server.rollout.canary;

import org.jspecify.annotations.NullMarked;
