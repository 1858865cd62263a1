package dev.roster.api.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates or updates a group.
 *
 * @param role its members' global role; null keeps the current one, which is {@link Role#NONE} for a new group
 * @param members all members, at most 300; null keeps the current ones
 * @param revision the expected revision of the group, 0 if there was none; it is not replaced if that differs. Null
 *     replaces it unconditionally
 */
public record GroupRequest(@Nullable Role role, @Nullable List<String> members, @Nullable Long revision) {}
