package dev.roster.api.security;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A block, which keeps all accounts of a person out.
 *
 * @param name the account that the admin named
 * @param by the admin
 * @param at when it was set
 * @param reason null if none was given
 */
public record Block(String name, String by, Instant at, @Nullable String reason) {}
