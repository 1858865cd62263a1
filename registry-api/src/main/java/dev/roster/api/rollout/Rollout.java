package dev.roster.api.rollout;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A gray release or a canary, with what both have in common.
 *
 * @param kind {@code gray_release} or {@code canary}
 * @param name of the item or the service
 * @param status {@code running}, {@code paused}, {@code promoted}, {@code aborted} by a user or another change, or
 *     {@code rolled_back} by the analysis
 * @param step the current or last step, from 1
 * @param steps how many there are
 * @param actualPercent its share of the reporting clients, or of the requests for a canary; null if that is unknown
 * @param since when the step began or the rollout ended
 * @param analysis the verdict; null if it has ended without failing
 */
public record Rollout(String kind, String name, String version, String status, int step, int steps,
        @Nullable Double actualPercent, Instant since, @Nullable RolloutAnalysis analysis) {}
