package dev.roster.api.cluster;

import org.jspecify.annotations.Nullable;

/**
 * What came of a test message.
 *
 * @param receiver what the settings call it
 * @param taken whether it has answered with success
 * @param failure why not, null if it has
 */
public record NotificationTestResult(String receiver, boolean taken, @Nullable String failure) {}
