package dev.roster.api.canary;

import org.jspecify.annotations.Nullable;

/**
 * Overrides the analysis of a canary.
 *
 * @param action required
 * @param version the canary's version, so that the action cannot hit its successor; required
 * @param emergency the reason of a user who rolls back while on call
 */
public record CanaryActionRequest(@Nullable CanaryAction action, @Nullable String version, @Nullable String emergency) {

    /** Creates one without {@code emergency}. */
    public CanaryActionRequest(@Nullable CanaryAction action, @Nullable String version) {
        this(action, version, null);
    }

    /** What to do; on the wire in lower case. */
    public enum CanaryAction {
        PROMOTE, ROLL_BACK, RESTART, PAUSE, RESUME, ADVANCE
    }
}
