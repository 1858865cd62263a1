package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Republishes the last content of a deleted item.
 *
 * @param comment why, up to 500 characters; null if not specified
 */
public record UndeleteRequest(@Nullable String comment) {}
