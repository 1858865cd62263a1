package dev.roster.server.config.git;

import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.store.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a commit publishes.
 *
 * @param tracking stores the files that differ
 * @param losses existing items that are replaced or deleted
 * @param unavailable paths of broken files that have no good version
 * @param failure names the broken files and the deletions that wait, null if there are none
 */
record Difference(List<ItemChange> changes, List<Operation> tracking, List<FileWarning> notes,
        List<FileWarning> losses, List<String> unavailable, @Nullable Failure failure) {

    /** Returns the items that are new. */
    List<FileWarning> additions() {
        return changes.stream()
                .filter(change -> change instanceof ItemChange.Publish publish
                        && publish.expected() instanceof Expectation.Absent)
                .map(change -> FileWarning.of(change.item().name().value(), "is added")).toList();
    }

    Difference withReason(String reason) {
        return failure == null
                ? this
                : new Difference(changes, tracking, notes, losses, unavailable,
                        new Failure(failure.cause(), failure.commit(), reason, failure.faults()));
    }
}
