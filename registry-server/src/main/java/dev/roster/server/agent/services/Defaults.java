package dev.roster.server.agent.services;

import dev.roster.server.argument.NamespaceName;

/**
 * What holds for an instance whose definition does not say.
 *
 * @param host by which other machines reach this one
 */
public record Defaults(NamespaceName namespace, String host) {}
