package dev.roster.api.overview;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The status of a gray release or a canary.
 *
 * @param kind {@code gray_release} or {@code canary}
 * @param name of the item or the service
 * @param version of the item or the code
 * @param status {@code running}, {@code promoted}, {@code aborted} by a user, or {@code rolled_back} by the analysis
 * @param since when the step began or the rollout ended
 * @param by the user who caused that; null if it was automatic
 * @param cause why it was rolled back, in English; null if that is not known
 */
public record RolloutEvent(String kind, String name, String version, String status, Instant since, @Nullable String by,
        @Nullable String cause) {}
