package dev.roster.server.notification;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What came of one request to a receiver.
 *
 * @param failure why it did not take the message, without any secret; null if it did
 * @param repeatable whether another attempt may do better
 * @param retryAfter how long the receiver has asked to wait, zero if it has not
 */
record Attempt(@Nullable String failure, boolean repeatable, Duration retryAfter) {
    static final Attempt TAKEN = new Attempt(null, false, Duration.ZERO);
}
