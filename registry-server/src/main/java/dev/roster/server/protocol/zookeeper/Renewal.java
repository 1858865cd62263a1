package dev.roster.server.protocol.zookeeper;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Renews a session while its client is heard, and says when that may be answered. A client gives a connection up after two thirds of its
 * timeout without an answer. It is answered only for two fifths of the timeout after a renewal was asked for that the leader has confirmed.
 * Together that is less than timeout and slack, so a client knows that it is cut off before another gets its locks. For one thread.
 */
final class Renewal {

    private final long slackNanos;
    private final long safeNanos;
    private final LongSupplier nanos;
    private final Supplier<CompletableFuture<Void>> renew;
    private long confirmed;
    private boolean asking;

    /**
     * Begins.
     *
     * @param confirmed when the session was asked for
     * @param renew completes on the same thread; after a failure it is not asked again
     */
    Renewal(Duration timeout, Duration slack, long confirmed, LongSupplier nanos,
            Supplier<CompletableFuture<Void>> renew) {
        this.slackNanos = slack.toNanos();
        this.safeNanos = timeout.toNanos() / 5 * 2;
        this.confirmed = confirmed;
        this.nanos = nanos;
        this.renew = renew;
    }

    /** Renews if that is due, and tells whether the client may be answered now. */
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
