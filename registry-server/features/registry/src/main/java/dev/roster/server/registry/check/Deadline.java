package dev.roster.server.registry.check;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The absolute deadline of a probe. */
final class Deadline {
    private final LongSupplier nanoTime;
    private final long end;

    /**
     * Starts now.
     *
     * @param nanoTime a monotonic clock
     * @param timeout time until the deadline
     */
    Deadline(LongSupplier nanoTime, Duration timeout) {
        this.nanoTime = nanoTime;
        this.end = nanoTime.getAsLong() + timeout.toNanos();
    }

    /** Returns how many milliseconds are left, 1 or more; throws when there are none. */
    int leftMillis() throws SocketTimeoutException {
        long millis = Duration.ofNanos(end - nanoTime.getAsLong()).toMillis();
        if (millis <= 0) {
            throw new SocketTimeoutException();
        }
        return (int) Math.min(millis, Integer.MAX_VALUE);
    }
}
