package dev.roster.api.config;

/**
 * The version of an item that has the change of a commit.
 *
 * @param action the action that created it
 */
public record GitItemVersion(String item, long version, ConfigVersion.Action action) {}
