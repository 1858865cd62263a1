package dev.roster.api.security;

import org.jspecify.annotations.Nullable;

/**
 * A request to block a person.
 *
 * @param reason for other admins, at most 200 characters; optional
 */
public record BlockRequest(@Nullable String reason) {}
