package dev.roster.api.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which accounts count as one person, for review and blocks.
 *
 * @param byName whether accounts with an equal name at different providers do; null means true
 * @param byEmail whether accounts with an equal verified address do; null means true
 * @param people exceptions: each list names the accounts of one person, and accounts in different lists are different
 *     people; null means none
 */
public record SamePersonRule(@Nullable Boolean byName, @Nullable Boolean byEmail,
        @Nullable List<List<String>> people) {}
