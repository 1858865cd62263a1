package dev.roster.api.registry;

/** The attributes that instances may have in common. */
public enum TraitKind {
    /** Their application version. */
    VERSION,
    /** Their failure domain. */
    ZONE,
    /** The host that they are on. */
    HOST
}
