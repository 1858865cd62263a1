package dev.roster.server.registry.instance;

/** The result of a check, in order of increasing severity. */
public enum CheckStatus {
    /** The instance is healthy. */
    PASSING,
    /** The instance can take traffic but is degraded. */
    WARNING,
    /** The instance cannot do its work. */
    CRITICAL
}
