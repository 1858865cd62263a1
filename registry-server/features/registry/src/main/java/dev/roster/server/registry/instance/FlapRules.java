package dev.roster.server.registry.instance;

import dev.roster.server.argument.InvalidArgumentException;
import java.time.Duration;

/**
 * When an instance counts as flapping, and how long it is then kept out of traffic.
 *
 * <p>The count survives re-registration, and ends when the instance deregisters or expires. Changes during host
 * maintenance do not count.
 *
 * @param changes health changes within the window, 2 to {@value #MAX_CHANGES}; 0 disables flap detection
 * @param window how far back changes count, 10 s to 1 day
 * @param quiet how long it must be stable before it returns, 1 s to 1 day
 */
public record FlapRules(int changes, Duration window, Duration quiet) {

    /**
     * Limit (Service discovery): Highest {@code changes} of a flapping rule; the lowest is 2.
     *
     * <p>A timestamp is stored for each.
     */
    public static final int MAX_CHANGES = 20;

    /** Limit (Service discovery): Shortest flapping window. */
    private static final Duration MIN_WINDOW = Duration.ofSeconds(10);
    /** Limit (Service discovery): Shortest quiet time after flapping. */
    private static final Duration MIN_QUIET = Duration.ofSeconds(1);
    /** Limit (Service discovery): Longest flapping window or quiet time. */
    private static final Duration MAX = Duration.ofDays(1);

    /** The default: down and up three times within five minutes. */
    public static final FlapRules DEFAULT = new FlapRules(6, Duration.ofMinutes(5), Duration.ofMinutes(1));

    /** Rejects out-of-range values with {@link InvalidArgumentException}, which names the field. */
    public FlapRules {
        if (changes != 0 && (changes < 2 || changes > MAX_CHANGES)) {
            throw new InvalidArgumentException("flapping.changes", changes, "0 (never), or 2 to " + MAX_CHANGES);
        }
        check("flapping.window", window, MIN_WINDOW, " (10 seconds) to ");
        check("flapping.quiet", quiet, MIN_QUIET, " (1 second) to ");
    }

    private static void check(String field, Duration given, Duration min, String to) {
        if (given.compareTo(min) < 0 || given.compareTo(MAX) > 0) {
            throw new InvalidArgumentException(field, given, min + to + MAX + " (1 day), as an ISO 8601 duration");
        }
    }
}
