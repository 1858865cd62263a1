package dev.roster.api.rollout;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A step of a namespace's default plan.
 *
 * @param percentage of each application's instances, 1 to 100
 * @param bake how long they are watched, 5 seconds to 30 days; null for 5 minutes
 */
public record RolloutStep(@Nullable Integer percentage, @Nullable Duration bake) {}
