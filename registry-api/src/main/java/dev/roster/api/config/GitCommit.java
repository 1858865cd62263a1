package dev.roster.api.config;

/**
 * A commit of a Git repository.
 *
 * @param id 40 hexadecimal digits
 * @param author the author name in the commit, unverified
 * @param subject the first line of its message
 */
public record GitCommit(String id, String author, String subject) {}
