package dev.roster.api.canary;

import org.jspecify.annotations.Nullable;

/**
 * Overrides the analysis of a canary.
 *
 * @param action required
 * @param version the canary's version, so that the action cannot hit its successor; required
 */
public record CanaryActionRequest(@Nullable CanaryAction action, @Nullable String version) {

    /** What to do; on the wire in lower case. */
    public enum CanaryAction {
        PROMOTE, ROLL_BACK, RESTART
    }
}
