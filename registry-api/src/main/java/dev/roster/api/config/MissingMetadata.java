package dev.roster.api.config;

import java.util.List;

/**
 * The response to a {@link MetadataManifestRequest}.
 *
 * @param files the hashes of the files that the application should send
 */
public record MissingMetadata(List<String> files) {}
