package dev.roster.api.registry;

/**
 * An attribute that instances have in common.
 *
 * @param kind which attribute
 * @param value the value
 */
public record SharedTrait(TraitKind kind, String value) {}
