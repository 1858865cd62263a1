package dev.roster.api.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates or updates an application.
 *
 * @param profiles under which it runs, at most 20: it reads the items that are named after them; null keeps the current
 *     ones
 */
public record ApplicationRequest(@Nullable List<String> profiles) {}
