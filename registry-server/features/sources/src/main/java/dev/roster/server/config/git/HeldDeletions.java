package dev.roster.server.config.git;

import dev.roster.api.deletion.Deletion;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.DeliveryReports;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which deletions of a commit wait. A held item keeps its {@link TrackedFile}, with a mark in place of the blob id.
 *
 * @param deletions describes the deletion of an item; null if all are confirmed
 */
record HeldDeletions(@Nullable Function<ItemKey, Deletion> deletions, Instant now) {
    static final HeldDeletions CONFIRMED = new HeldDeletions(null, Instant.EPOCH);

    /** Stored, followed by the time since which nothing uses the item, if that is so. No blob id begins like it. */
    private static final String MARK = "held ";

    /** Why an item stays, and the mark of its file. */
    record Hold(String why, String mark) {}

    /**
     * Returns why an item without a file stays. One that was in use stays for the lifetime of a report more, because a
     * restart of its instances or of a member leaves a gap in the reports.
     *
     * @param blob that of its tracked file, empty if it has none
     */
    Optional<Hold> of(ItemKey item, String blob) {
        if (deletions == null) {
            return Optional.empty();
        }
        Deletion deletion = deletions.apply(item);
        if (deletion.needsConfirmation()) {
            return Optional.of(new Hold(deletion.describeDependents(), MARK));
        }
        if (!blob.startsWith(MARK)) {
            return Optional.empty();
        }
        Instant since = blob.equals(MARK) ? now : Instant.parse(blob.substring(MARK.length()));
        return Optional.of(new Hold("it was in use a moment ago", MARK + since))
                .filter(_ -> now.isBefore(since.plus(DeliveryReports.LIFETIME)));
    }
}
