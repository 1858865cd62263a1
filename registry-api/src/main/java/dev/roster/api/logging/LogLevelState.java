package dev.roster.api.logging;

/** What is known of a temporary log level. */
public enum LogLevelState {
    /** The instance has not confirmed it. */
    PENDING,
    /** The instance has confirmed that it is in effect. */
    ACTIVE,
    /** The instance could not apply it. */
    FAILED,
    /** It was ended early or replaced, and the instance has not confirmed that. It may still be in effect. */
    ENDING,
    /** The instance has restored the configured level. Only in reports, and in the timeline if it was ended early. */
    ENDED
}
