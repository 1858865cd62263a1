package dev.roster.api.logging;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks one instance, or all instances of a service, to use a log level for a limited time.
 *
 * @param logger a logger, a logger group or {@code ROOT}; required
 * @param level one of {@link #LEVELS}, in either case; required
 * @param duration 1 s to {@link #MAX_DURATION}; null means 15 minutes
 * @param reason for the audit log, at most 200 characters; null for none
 */
public record LogLevelRequest(@Nullable String logger, @Nullable String level, @Nullable Duration duration,
        @Nullable String reason) {
    /** The levels that can be set, the most verbose first. */
    public static final List<String> LEVELS = List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR", "OFF");

    /**
     * Limit (Service discovery): Longest duration of a temporary log level.
     *
     * <p>The server and the instance both enforce it.
     */
    public static final Duration MAX_DURATION = Duration.ofHours(4);
}
