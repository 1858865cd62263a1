package dev.roster.spring.config.live;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.event.RefreshRoutesResultEvent;

/**
 * Counts the builds of routes that the gateway has in progress. Heartbeats and other refreshes start them too, and a
 * result does not say which build it belongs to. Thread-safe.
 */
final class GatewayBuilds {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private int running;
    private @Nullable RefreshRoutesResultEvent last;

    synchronized void started() {
        running++;
    }

    synchronized void ended(RefreshRoutesResultEvent result) {
        running = Math.max(0, running - 1);
        last = result;
        notifyAll();
    }

    /** Waits until no build is in progress, and returns false if that takes too long. */
    synchronized boolean awaitAll() {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try {
            while (running > 0) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    // A build that never ends must not delay every later refresh.
                    running = 0;
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    synchronized @Nullable RefreshRoutesResultEvent lastResult() {
        return last;
    }
}
