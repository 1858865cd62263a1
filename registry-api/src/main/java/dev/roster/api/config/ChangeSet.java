package dev.roster.api.config;

import dev.roster.api.secrets.ProposedSecret;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes of items that are written, reviewed and published together.
 *
 * @param namespace where its items are
 * @param id 1 for the first change set of the namespace
 * @param number its entity tag; incremented on each change, by more than 1 after a restore
 * @param title what it is about
 * @param description further details, null if nothing
 * @param status its workflow status
 * @param author who created it
 * @param createdAt when it was created
 * @param updatedBy who changed it last
 * @param updatedAt when that was
 * @param drafts what is to be published, ordered by name, without documents
 * @param verdicts the reviewers' verdicts, in chronological order
 * @param publishAt when it is published automatically, null if it is not; in review, only if it is approved before
 * @param scheduledBy who scheduled it, null if it is not scheduled
 * @param failure why it could not be published when it was due, null if that did not happen since it was changed;
 *     while it has a {@code publishAt}, why it will not be published then
 * @param published what was published of it
 * @param history what was decided about it, oldest first; only when a single one is read
 * @param secret the change that it makes in place of drafts, null if it changes items
 * @param actions what the caller may do with it now: the actions of {@link ChangeSetActionRequest},
 *     {@code publish_in_emergency}, {@code save_draft} and {@code remove_draft}, and
 *     {@code start_gray_release}; only when it is read
 * @param gray true if its review was requested for a gray release, else null
 * @param inEffect the items for which a later change has done what their draft would do; only when a single one is read
 * @param commentsLeft how many more comments it takes; only when a single one is read
 */
public record ChangeSet(String namespace, long id, long number, String title, @Nullable String description,
        Status status, String author, Instant createdAt, String updatedBy, Instant updatedAt,
        List<ChangeSetDraft> drafts, List<ChangeSetVerdict> verdicts, @Nullable Instant publishAt,
        @Nullable String scheduledBy, @Nullable String failure, List<PublishedDraft> published,
        @Nullable List<HistoryEntry> history, @Nullable ProposedSecret secret, @Nullable List<String> actions,
        @Nullable Boolean gray, @Nullable List<String> inEffect, @Nullable Integer commentsLeft) {

    public ChangeSet {
        drafts = List.copyOf(drafts);
        verdicts = List.copyOf(verdicts);
        published = List.copyOf(published);
    }

    /** The workflow status of a change set; on the wire in lower case. */
    public enum Status {
        OPEN, IN_REVIEW, APPROVED, REJECTED, SCHEDULED, PUBLISHED, ABANDONED
    }
}
