package dev.roster.server.rollout.analysis;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The latest requests of a service or calls to one, and how many have failed.
 *
 * @param errors how many have failed in the last 15 seconds, or longer with few requests
 * @param isFailing whether so many fail that it needs attention
 * @param onset when failures were first reported; null if there are none. It precedes {@code isFailing}
 * @param firstOnset the same, without the later times at which they grew much worse
 * @param percentBefore the share before the onset; null if there were no requests
 */
public record ErrorRate(double percent, long errors, boolean isFailing, @Nullable Instant onset, Instant firstOnset,
        @Nullable Double percentBefore, Instant lastReport, Instant lastError) {

    /** Returns the onset of one that has it. */
    public Instant since() {
        return Objects.requireNonNull(onset);
    }
}
