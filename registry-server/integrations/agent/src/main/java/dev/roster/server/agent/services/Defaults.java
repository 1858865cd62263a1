package dev.roster.server.agent.services;

import dev.roster.server.argument.NamespaceName;

/**
 * Defaults for instance definitions.
 *
 * @param host the address by which other machines reach this one
 */
public record Defaults(NamespaceName namespace, String host) {}
