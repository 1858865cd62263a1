package dev.roster.api.overview;

import dev.roster.api.config.HistoryEntry;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A change set or an emergency publication that waits for the caller.
 *
 * @param namespace where it is
 * @param kind what the caller is to do: {@code correct} their rejected change set, {@code publish} an approved one,
 *     {@code review} one, {@code reply} to a comment, or review an {@code emergency} publication or the
 *     {@code stop} of a rollout; {@code start} an approved gray
 *     release, {@code update} an outdated draft, {@code fix} an invalid one, {@code wait} for a gray release, or
 *     {@code abandon} a change set that is already in effect
 * @param number the id of the change set, or the version of the emergency
 * @param title the title of the change set, or the item of the emergency
 * @param author who created the change set, or published in the emergency
 * @param since when that last changed
 * @param comment the last comment of another user that the caller has not responded to, null if there is none
 */
public record ReviewTask(String namespace, String kind, long number, String title, String author, Instant since,
        @Nullable HistoryEntry comment) {}
