package dev.roster.server.api.watch;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Spreads a configuration change over time, so that thousands of applications do not apply and report it at the same
 * moment. Each reader is notified after a random delay, within a window that grows with the number of streams: zero for
 * as many as a member notifies in some tens of milliseconds anyway, then at the rate at which it accepts reports.
 * Thread-safe.
 */
final class Jitter {

    /** Streams that are notified without delay. */
    static final int AT_ONCE = 1000;

    /** Further streams notified per second. */
    static final int PER_SECOND = 5000;

    private static final long NANOS_EACH = Duration.ofSeconds(1).toNanos() / PER_SECOND;

    private final Duration longest;
    private final RandomGenerator random;

    /**
     * Creates the jitter.
     *
     * @param longest maximum window, however many streams there are; 0 disables the delay
     * @param random must be thread-safe
     */
    Jitter(Duration longest, RandomGenerator random) {
        this.longest = longest;
        this.random = random;
    }

    /** Returns the window within which this many streams are notified. */
    Duration window(int streams) {
        Duration wanted = Duration.ofNanos(Math.max(0, streams - AT_ONCE) * NANOS_EACH);
        return wanted.compareTo(longest) < 0 ? wanted : longest;
    }

    /** Returns a random delay for one of this many streams. */
    Duration delay(int streams) {
        Duration window = window(streams);
        if (window.isZero()) {
            return Duration.ZERO;
        }
        return Duration.ofNanos(random.nextLong(window.toNanos()));
    }
}
