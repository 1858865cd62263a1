package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * A message about a file of a commit.
 *
 * @param file its path below the folder; for an unconfirmed commit, the name of an item
 * @param line from 1, null if it is about the whole file
 * @param column likewise
 * @param text the human-readable message
 */
public record GitRemark(String file, @Nullable Integer line, @Nullable Integer column, String text) {}
