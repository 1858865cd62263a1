package dev.roster.api.environment;

import dev.roster.api.environment.Environment.Extra;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates an environment as a copy of another.
 *
 * @param from the source
 * @param ttl the time from now to the copy's expiry, null for none
 * @param include what comes along besides items, flags, policies and applications; null for all that the source allows
 * @param tokens whether each application gets a new token
 */
public record EnvironmentCopyRequest(String from, @Nullable Duration ttl, @Nullable List<Extra> include,
        @Nullable Boolean tokens) {}
