package dev.roster.api.config;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change set as a list shows it.
 *
 * @param namespace where its items are
 * @param id 1 for the first change set of the namespace
 * @param number starts at 1, incremented on each change; its entity tag
 * @param title what it is about
 * @param status its workflow status
 * @param author who created it
 * @param updatedAt when it was changed last
 * @param drafts how many items are to be changed
 * @param publishAt when it is published automatically, null if it is not; in review, only if it is approved before
 * @param items names of the items that it is to change or has changed
 * @param approvals how many reviewers have approved
 * @param failure why it was not published at its scheduled time, null if that did not happen since it was changed
 * @param actions as {@link ChangeSet#actions}; only in the list of change sets
 */
public record ChangeSetSummary(String namespace, long id, long number, String title, ChangeSet.Status status,
        String author, Instant updatedAt, int drafts, @Nullable Instant publishAt, @Nullable List<String> items,
        @Nullable Integer approvals, @Nullable String failure, @Nullable List<String> actions) {
    public ChangeSetSummary {
        items = items == null ? null : List.copyOf(items);
    }
}
