package dev.roster.api.config;

/** Why a difference is not promoted; on the wire in lower case. */
public enum PromotionObstacle {
    /** It is marked as environment-specific. */
    ENVIRONMENT_SPECIFIC,
    /** It is a secret or the login beside one, which is promoted only if it is selected by name. */
    SECRET,
    /** The caller may not edit the item in the target. */
    READ_ONLY,
    /** The document cannot be edited that way. */
    UNSUPPORTED
}
