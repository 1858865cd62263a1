package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * The property metadata of an application.
 *
 * @param application its name
 * @param number one more for each upload; 0 if no metadata is uploaded
 * @param properties how many properties are uploaded
 * @param refuse whether documents that violate the uploaded metadata are rejected
 * @param supplied what the application itself has supplied; null from a server that does not accept that
 */
public record ConfigMetadata(String application, long number, int properties, boolean refuse,
        @Nullable SuppliedMetadata supplied) {}
