package dev.roster.api.logging;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A log level that an instance is to use for a limited time.
 *
 * @param id identifies the request; setting the same logger again creates another
 * @param logger a logger, a logger group or {@code ROOT}
 * @param level one of {@link LogLevelRequest#LEVELS}
 * @param state what the instance has confirmed
 * @param remaining the time left when the server wrote this
 * @param endsAt the end by the server's clock, for display only
 * @param setAt when it was set
 * @param setBy the user who set it
 * @param reason why, possibly empty
 * @param error why the instance could not apply it; null unless it failed
 * @param instance the id of the instance that it was set for; null if it was set for all instances of the service
 */
public record TemporaryLogLevel(String id, String logger, String level, LogLevelState state, Duration remaining,
        Instant endsAt, Instant setAt, String setBy, String reason, @Nullable String error,
        @Nullable String instance) {

    /** Creates one without {@code instance}. */
    public TemporaryLogLevel(String id, String logger, String level, LogLevelState state, Duration remaining,
            Instant endsAt, Instant setAt, String setBy, String reason, @Nullable String error) {
        this(id, logger, level, state, remaining, endsAt, setAt, setBy, reason, error, null);
    }

    /** Returns for how long it was set. */
    public Duration duration() {
        return Duration.between(setAt, endsAt);
    }
}
