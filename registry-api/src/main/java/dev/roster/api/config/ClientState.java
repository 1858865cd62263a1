package dev.roster.api.config;

/** The most urgent state among an item's properties in one client; on the wire in lower case. */
public enum ClientState {
    /** It reports errors. */
    REJECTED,
    /** A bean holds an old value until the client restarts. */
    NEEDS_RESTART,
    /** A source with higher precedence sets a property. */
    OVERRIDDEN,
    /** It cannot tell whether a changed property is in effect. */
    UNKNOWN,
    /** It has loaded the version and does not report on properties. */
    LOADED,
    /** Nothing reads a changed property. */
    NOT_USED,
    /** It started with the version, or all changes since its start are in effect. */
    IN_EFFECT
}
