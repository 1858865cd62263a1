package dev.roster.server.render;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Schedules the rendering of a file: debounces changes up to a maximum delay, and retries failures with backoff. Times
 * are nanoseconds of one clock. Not thread-safe.
 */
final class Schedule {
    static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    static final Duration LONGEST_RETRY = Duration.ofSeconds(30);

    private final long minWait;
    private final long maxWait;
    private boolean changed;
    private long firstChange;
    private long lastChange;

    /** 0 unless the last attempt has failed. */
    private long retryPause;
    private long failedAt;

    Schedule(Duration minWait, Duration maxWait) {
        this.minWait = minWait.toNanos();
        this.maxWait = maxWait.toNanos();
    }

    void changed(long now) {
        firstChange = changed ? firstChange : now;
        lastChange = now;
        changed = true;
    }

    /** Records the start of an attempt, which covers all changes so far. */
    void begun() {
        changed = false;
    }

    void succeeded() {
        retryPause = 0;
    }

    void failed(long now) {
        retryPause = Math.clamp(2 * retryPause, FIRST_RETRY.toNanos(), LONGEST_RETRY.toNanos());
        failedAt = now;
    }

    /** Returns whether there are changes that no attempt has covered. */
    boolean hasChanges() {
        return changed;
    }

    /** Returns how long it is until the next attempt, 0 if that is due; empty if there is no reason for one. */
    OptionalLong left(long now) {
        if (changed) {
            // A change may fix the failure, so it does not wait for the retry.
            return OptionalLong.of(Math.max(0, Math.min(minWait - (now - lastChange), maxWait - (now - firstChange))));
        }
        return retryPause == 0 ? OptionalLong.empty() : OptionalLong.of(Math.max(0, retryPause - (now - failedAt)));
    }
}
