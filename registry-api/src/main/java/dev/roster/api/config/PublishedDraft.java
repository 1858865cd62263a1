package dev.roster.api.config;

/**
 * The result of a draft.
 *
 * @param name name of the item
 * @param version the version that was created
 */
public record PublishedDraft(String name, long version) {}
