package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * What an instance reports on a check of its own.
 *
 * @param status the status of the check; required
 * @param output a human-readable message, up to 4,096 characters, of which 512 are kept; null means nothing
 */
public record CheckReportRequest(@Nullable CheckStatus status, @Nullable String output) {}
