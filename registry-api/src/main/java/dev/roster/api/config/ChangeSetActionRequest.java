package dev.roster.api.config;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Moves a change set to another workflow status.
 *
 * @param action the step
 * @param comment why, up to 500 characters; for {@code approve}, {@code reject} and {@code comment}
 * @param publishAt when to publish, in the future and at most 366 days ahead; for {@code schedule}, and for
 *     {@code request_review} if it is to be scheduled once it is approved
 * @param items which items to publish, null for all; for {@code publish}
 * @param emergency why it cannot wait for the review that the namespace requires, in one line of 1 to 200 characters;
 *     for {@code publish} by admins of the namespace. Null if it can
 * @param gray for {@code request_review}: whether only a gray release may publish it. Null for as in its last review
 */
public record ChangeSetActionRequest(@Nullable Action action, @Nullable String comment, @Nullable Instant publishAt,
        @Nullable List<String> items, @Nullable String emergency, @Nullable Boolean gray) {

    /** Creates a request that says nothing about a gray release. */
    public ChangeSetActionRequest(@Nullable Action action, @Nullable String comment, @Nullable Instant publishAt,
            @Nullable List<String> items, @Nullable String emergency) {
        this(action, comment, publishAt, items, emergency, null);
    }

    /** Creates a request without an emergency reason, so any required review applies. */
    public ChangeSetActionRequest(@Nullable Action action, @Nullable String comment, @Nullable Instant publishAt,
            @Nullable List<String> items) {
        this(action, comment, publishAt, items, null);
    }

    /** A step; on the wire in lower case. */
    public enum Action {
        REQUEST_REVIEW, APPROVE, REJECT, REOPEN, PUBLISH, SCHEDULE, ABANDON, COMMENT
    }
}
