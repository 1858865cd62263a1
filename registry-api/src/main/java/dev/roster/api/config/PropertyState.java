package dev.roster.api.config;

/** What a property's value does in a running application; on the wire in lower case. The most urgent comes first. */
public enum PropertyState {
    /** The value is invalid, and the application keeps the version before. */
    REJECTED,
    /** A bean holds the old value until the application restarts. */
    NEEDS_RESTART,
    /** A source with higher precedence sets the property, such as the environment or the command line. */
    OVERRIDDEN,
    /** The environment has the value, but the application cannot tell whether everything uses it. */
    UNKNOWN,
    /** Nothing in the application has read the property. */
    NOT_USED,
    /** Everything that uses the property has the value. */
    IN_EFFECT
}
