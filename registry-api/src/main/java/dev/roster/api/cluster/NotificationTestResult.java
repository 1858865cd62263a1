package dev.roster.api.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The result of a test message.
 *
 * @param receiver its configured name
 * @param taken whether it has responded with success
 * @param failure why not, null if it has
 */
public record NotificationTestResult(String receiver, boolean taken, @Nullable String failure) {}
