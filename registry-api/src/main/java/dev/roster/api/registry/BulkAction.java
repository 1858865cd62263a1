package dev.roster.api.registry;

/** An action on many instances at once. */
public enum BulkAction {
    /** Overrides the status, weight or metadata that the instances report. */
    OVERRIDE,
    /** Merges into an existing override, so that setting a weight does not bring back a drained instance. */
    AMEND,
    /** Removes the override. */
    RELEASE,
    /** Removes the overridden status, such as a drain, and keeps the rest of the override. */
    RELEASE_STATUS,
    /** Removes the overridden weight, and keeps the rest of the override. */
    RELEASE_WEIGHT,
    /** Removes the instances. */
    REMOVE
}
