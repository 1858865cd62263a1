package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * The change of a file in a repository.
 *
 * @param path from the top of the repository
 * @param replaces Git's id of its content in the branch, null if it is new
 * @param content its new bytes in Base64, null if it is deleted
 */
public record GitFile(String path, @Nullable String replaces, @Nullable String content) {}
