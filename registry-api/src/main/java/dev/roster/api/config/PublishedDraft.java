package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * The result of a draft.
 *
 * @param name name of the item
 * @param version the version that was created
 * @param undo the version that has undone it; null if none has, and unless one change set is read
 */
public record PublishedDraft(String name, long version, @Nullable ConfigVersion undo) {}
