package dev.roster.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The status of a client's token.
 *
 * @param id public id of the token in use
 * @param life its lifetime
 * @param remaining how long it is still valid, zero if it has expired
 * @param warning the required action and its reason, null if there is none
 */
public record TokenStatus(String id, TokenLife life, Duration remaining, @Nullable String warning) {}
