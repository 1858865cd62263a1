package dev.roster.server.registry.index;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePVector;

/**
 * The latest changes. Immutable. Times are readings of this member's monotonic clock, in nanoseconds.
 *
 * @param entries the oldest first
 * @param bytes what their records take in the store
 * @param missedAt time of the newest change that may be missing; null if none ever was
 */
record ChangeWindow(TreePVector<Entry> entries, long bytes, @Nullable Long missedAt) {

    /** Longer than the three minutes of Eureka's delta. */
    static final Duration MAX_AGE = Duration.ofMinutes(5);

    /** Some 15,000 changes of usual instances. */
    static final long MAX_BYTES = 16L << 20;

    record Entry(RecentChange change, long at, long bytes) {}

    static ChangeWindow empty(@Nullable Long missedAt) {
        return new ChangeWindow(TreePVector.empty(), 0, missedAt);
    }

    ChangeWindow plus(Entry entry) {
        return new ChangeWindow(entries.plus(entry), bytes + entry.bytes, missedAt).trimmed(entry.at);
    }

    /** Returns a copy without the entries beyond the age and size limits. */
    ChangeWindow trimmed(long now) {
        ChangeWindow left = this;
        while (left.isOverfull(now)) {
            Entry oldest = left.entries.getFirst();
            left = new ChangeWindow(left.entries.minus(0), left.bytes - oldest.bytes, oldest.at);
        }
        return left;
    }

    /** Returns the changes after a time, empty if some may be missing. */
    Optional<List<RecentChange>> after(long time) {
        return missedAt != null && missedAt - time > 0
                ? Optional.empty()
                : Optional.of(entries.stream().filter(entry -> entry.at - time > 0).map(Entry::change).toList());
    }

    private boolean isOverfull(long now) {
        return bytes > MAX_BYTES || (!entries.isEmpty() && now - entries.getFirst().at > MAX_AGE.toNanos());
    }
}
