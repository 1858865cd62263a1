package dev.roster.api.canary;

/** Whether a canary is running, or how it has ended. */
public enum CanaryPhase {
    RUNNING, PROMOTED, ROLLED_BACK
}
