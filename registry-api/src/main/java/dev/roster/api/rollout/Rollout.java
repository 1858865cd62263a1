package dev.roster.api.rollout;

import dev.roster.api.config.AdoptedVersion;
import dev.roster.api.config.GrayWarning;
import java.time.Instant;
import java.util.List;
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
 * @param analysis the verdict; null if it has ended without failing, and in an overview
 * @param by the user who started a gray release that is active, or else who caused its state; null if the server did
 * @param comment why a gray release has ended, if that was recorded
 * @param adoption what the clients of an active gray release report; otherwise null
 * @param warnings reasons to doubt that an active gray release tests its version; otherwise null
 */
public record Rollout(String kind, String name, String version, String status, int step, int steps,
        @Nullable Double actualPercent, Instant since, @Nullable RolloutAnalysis analysis,
        @Nullable String namespace, @Nullable String by, @Nullable String comment, @Nullable AdoptedVersion adoption,
        @Nullable List<GrayWarning> warnings) {}
