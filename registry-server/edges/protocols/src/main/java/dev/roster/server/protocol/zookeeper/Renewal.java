package dev.roster.server.protocol.zookeeper;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Renews a session while its client is active, and decides when the client may get responses. A client abandons a
 * connection after two thirds of its timeout without a response. It gets responses only for two fifths of the timeout
 * after the start of the last renewal that the leader confirmed. The sum is less than timeout plus slack, so a client
 * knows that it is disconnected before another gets its locks. Not thread-safe.
 */
final class Renewal {

    private final long slackNanos;
    private final long safeNanos;
    private final LongSupplier nanos;
    private final Supplier<CompletableFuture<Void>> renew;
    private long confirmed;
    private boolean asking;

    /**
     * Creates the renewal.
     *
     * @param confirmed when the session was requested
     * @param renew completes on the same thread; not called again after a failure
     */
    Renewal(Duration timeout, Duration slack, long confirmed, LongSupplier nanos,
            Supplier<CompletableFuture<Void>> renew) {
        this.slackNanos = slack.toNanos();
        this.safeNanos = timeout.toNanos() / 5 * 2;
        this.confirmed = confirmed;
        this.nanos = nanos;
        this.renew = renew;
    }

    /** Renews if due, and returns whether the client may get responses now. */
    boolean keepAlive() {
        long now = nanos.getAsLong();
        if (!asking && now - confirmed >= slackNanos) {
            asking = true;
            var _ = renew.get().thenRun(() -> {
                confirmed = now;
                asking = false;
            });
        }
        return now - confirmed < safeNanos;
    }
}
