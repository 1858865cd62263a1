package dev.roster.api.registry;

/** The result of a check. */
public enum CheckStatus {
    /** The check passes. */
    PASSING,
    /** The instance can be called, but is degraded. */
    WARNING,
    /** The instance cannot do its work. */
    CRITICAL
}
