package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starts a gray (canary) release: a new version that is served to selected clients first.
 *
 * @param changeSet a change set whose only draft publishes the item, instead of format, content and comment; it needs
 *     as many approvals as the namespace requires
 * @param format the format of the content
 * @param content the whole document
 * @param comment why, up to 500 characters, null if not specified
 * @param steps 1 to 20
 * @param automatic whether it advances automatically, and publishes the version after the last step; true if not
 *     specified
 * @param minClients how many clients must apply it without errors before it advances automatically; 0 if not specified
 * @param maxErrorPercentage what percentage of the clients that have fetched it may report errors before it is rolled
 *     back; 0 if not specified
 * @param maxUnhealthyPercentage what percentage of the clients that use it may report being unhealthy; 0 if not
 *     specified
 */
public record GrayReleaseRequest(@Nullable Long changeSet, @Nullable ConfigFormat format, @Nullable String content,
        @Nullable String comment, @Nullable List<GrayStep> steps, @Nullable Boolean automatic,
        @Nullable Integer minClients,
        @Nullable Integer maxErrorPercentage, @Nullable Integer maxUnhealthyPercentage) {}
