package dev.roster.server.config.delivery;

/**
 * The state of a property in a client, or the most urgent one among an item's properties; the most urgent comes first.
 * The names are shared between members: a new one needs a new version of {@link StatesRecord}.
 */
public enum DeliveryState {
    REJECTED, NEEDS_RESTART, OVERRIDDEN, UNKNOWN,
    /** Not of a property: the client does not report on properties. */
    LOADED, NOT_USED, IN_EFFECT
}
