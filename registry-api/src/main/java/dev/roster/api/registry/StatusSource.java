package dev.roster.api.registry;

/** The source of an instance's status. */
public enum StatusSource {
    /** The instance itself. */
    REGISTERED,
    /** Its checks. */
    CHECKED,
    /** An operator. */
    OVERRIDDEN,
    /** The maintenance of its host. */
    MAINTENANCE,
    /** It is healthy, but its status has changed so often that it is excluded until it is stable. */
    FLAPPING
}
