package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Sets the effect of the metadata that an application supplies.
 *
 * @param refuse whether documents that violate it are rejected; required
 */
public record MetadataPolicyRequest(@Nullable Boolean refuse) {}
