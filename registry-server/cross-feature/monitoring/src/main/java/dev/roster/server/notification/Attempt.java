package dev.roster.server.notification;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The result of one delivery attempt.
 *
 * @param failure why it failed, without any secret; null on success
 * @param repeatable whether a retry may succeed
 * @param retryAfter how long the receiver has asked to wait, zero if it has not
 */
record Attempt(@Nullable String failure, boolean repeatable, Duration retryAfter) {
    static final Attempt TAKEN = new Attempt(null, false, Duration.ZERO);

    /** Returns a more exact failure, which is retried if either may be, after the longer of the two pauses. */
    Attempt with(Attempt exact) {
        return new Attempt(exact.failure, repeatable || exact.repeatable,
                retryAfter.compareTo(exact.retryAfter) > 0 ? retryAfter : exact.retryAfter);
    }
}
