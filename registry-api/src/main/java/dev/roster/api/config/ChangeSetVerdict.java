package dev.roster.api.config;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A reviewer's verdict on a change set.
 *
 * @param reviewer name of the user
 * @param approved whether they approve
 * @param comment why, null if not specified
 * @param at when
 * @param held why the approval of a pending change set does not count: the reviewer is {@code deleted} or
 *     {@code blocked}, or the {@code same_person} as an author or an earlier approver; otherwise null
 */
public record ChangeSetVerdict(String reviewer, boolean approved, @Nullable String comment, Instant at,
        @Nullable String held) {}
