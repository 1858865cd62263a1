package dev.roster.api.environment;

import dev.roster.api.environment.Environment.Extra;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates an environment, or changes it. A null field keeps its value.
 *
 * @param order 0 to 1,000
 * @param production only a global admin changes it
 * @param ttl the time from now to its expiry, at most 366 days; zero removes the expiry
 * @param copiesMayTake what every copy of it brings along
 */
public record EnvironmentSettings(@Nullable Integer order, @Nullable Boolean production, @Nullable Duration ttl,
        @Nullable List<Extra> copiesMayTake) {
    /** Changes nothing. */
    public static final EnvironmentSettings NONE = new EnvironmentSettings(null, null, null, null);
}
