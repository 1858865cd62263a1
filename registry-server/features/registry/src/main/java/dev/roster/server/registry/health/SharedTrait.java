package dev.roster.server.registry.health;

/**
 * Something that instances have in common.
 *
 * @param kind the attribute
 * @param value the value
 */
public record SharedTrait(Kind kind, String value) {

    /** The attributes that are compared. */
    public enum Kind {
        VERSION, ZONE, HOST
    }
}
