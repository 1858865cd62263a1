package dev.roster.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How the token of a client is doing.
 *
 * @param id public id of the token in use
 * @param life its times
 * @param remaining how long it is still valid, zero if it has ended
 * @param warning what somebody has to do and why, null if nothing
 */
public record TokenStatus(String id, TokenLife life, Duration remaining, @Nullable String warning) {}
