package dev.roster.api.config;

import java.util.List;

/**
 * The property metadata that an application has supplied itself.
 *
 * @param refuse whether documents that violate it are rejected; otherwise it only warns
 * @param builds the latest builds that differ in their metadata, newest first; empty if nothing was supplied
 */
public record SuppliedMetadata(boolean refuse, List<MetadataBuild> builds) {}
