package dev.roster.api.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An application to set up. What already exists is kept.
 *
 * @param namespaces where, 1 to 20
 * @param team the group that owns it; if null, each member is an owner
 * @param members the users of a new group, or the owners
 * @param onCall whether the owners may stop and undo changes without review
 * @param profiles added to those that it has
 * @param secrets whether its tokens read the secrets of their namespace
 */
public record OnboardingRequest(@Nullable List<String> namespaces, @Nullable String team,
        @Nullable List<String> members, @Nullable Boolean onCall, @Nullable List<String> profiles,
        @Nullable Boolean secrets) {}
