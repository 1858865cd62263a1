package dev.roster.api.config;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A flag that is disabled although the repository enables it.
 *
 * @param item the flag set's item
 * @param flag the flag's key
 * @param by who disabled it
 * @param reason null if none was given
 * @param at when
 */
public record GitOverride(String item, String flag, String by, @Nullable String reason, Instant at) {}
