package dev.roster.server.config.changeset;

import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Key range and event decoding for store watches on review requests. */
public final class ReviewRequests {
    private static final KeyRange SETS = KeyRange.prefix("config/changeset/");

    private ReviewRequests() {}

    /** Returns the range to watch. */
    public static KeyRange range() {
        return SETS;
    }

    /** Returns the change set that a change has put into review, empty for any other change. */
    public static Optional<ChangeSet> decode(KeyEvent event) {
        return SETS.contains(event.key()) && inReview(event.previous()).isEmpty()
                ? inReview(event.current())
                : Optional.empty();
    }

    private static Optional<ChangeSet> inReview(@Nullable KeyValue stored) {
        return Optional.ofNullable(stored).map(ChangeSetRecord::read)
                .filter(set -> set.status() == ChangeSet.Status.IN_REVIEW);
    }
}
