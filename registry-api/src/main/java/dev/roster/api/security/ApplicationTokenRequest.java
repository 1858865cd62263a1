package dev.roster.api.security;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a token of an application.
 *
 * @param description what it is for, 1 to 200 characters
 * @param ttl how long it is valid, 1 min to 366 days; null means 12 hours
 * @param secrets whether it may read the secrets of its namespace, which the caller must be allowed to give; null means no
 * @param renewableFor how long the application can renew the token, at most 3,660 days; zero for never. Null
 *     means three years if the caller has signed in with a password or single sign-on, and otherwise never
 */
public record ApplicationTokenRequest(@Nullable String description, @Nullable Duration ttl, @Nullable Boolean secrets,
        @Nullable Duration renewableFor) {}
