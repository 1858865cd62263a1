package dev.roster.api.config;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A decision about a change set or a canary.
 *
 * @param kind {@code proposed}, {@code commented}, {@code approved}, {@code rejected}, {@code reopened}, {@code scheduled}, {@code held},
 *     {@code abandoned} or {@code published}; for a canary {@code started}, {@code advanced}, {@code paused}, {@code resumed},
 *     {@code promoted} or {@code rolled_back}. Later servers may have more
 * @param by the user, or {@code (automatic)}
 * @param personId the permanent id of that user, which differs from that of another with the same name; null for an application
 * @param at when
 * @param comment the user's comment, the scheduled time, or why it happened automatically
 * @param step the canary's step afterwards
 * @param percent the canary's share afterwards
 */
@SuppressWarnings("InvalidParam") // commented is a kind, not a misspelled parameter
public record HistoryEntry(String kind, String by, @Nullable String personId, Instant at, @Nullable String comment,
        @Nullable Integer step,
        @Nullable Integer percent) {}
