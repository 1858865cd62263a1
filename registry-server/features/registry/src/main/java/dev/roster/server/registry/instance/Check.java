package dev.roster.server.registry.instance;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.name.CheckId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A health check of an instance.
 *
 * @param id unique within the instance
 * @param method how the check is run
 * @param initial status before the first result
 * @param deregisterAfter how long the check may be critical before the instance is removed, at least
 *     {@link #MIN_DEREGISTER_AFTER}; null means never
 */
public record Check(CheckId id, CheckMethod method, CheckStatus initial, @Nullable Duration deregisterAfter) {

    /**
     * Limit (Service discovery): Shortest {@code deregisterAfter}.
     *
     * <p>Minimum {@code deregisterAfter}, as in Consul. For shorter times, use a TTL.
     */
    public static final Duration MIN_DEREGISTER_AFTER = Duration.ofMinutes(1);

    /** Limit (Service discovery): Longest {@code deregisterAfter}. */
    public static final Duration MAX_DEREGISTER_AFTER = Duration.ofDays(365);

    /** Rejects out-of-range values with {@link InvalidArgumentException}. */
    public Check {
        if (deregisterAfter != null && (deregisterAfter.compareTo(MIN_DEREGISTER_AFTER) < 0
                || deregisterAfter.compareTo(MAX_DEREGISTER_AFTER) > 0)) {
            throw new InvalidArgumentException("checks.deregisterAfter", deregisterAfter,
                    MIN_DEREGISTER_AFTER + " (1 minute) to " + MAX_DEREGISTER_AFTER
                            + " (365 days), as an ISO 8601 duration");
        }
    }
}
