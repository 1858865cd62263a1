package dev.roster.api.kv;

/**
 * The result of deleting keys.
 *
 * @param revision a revision at which they are gone
 * @param deleted how many there were
 */
public record KeysDeleted(long revision, long deleted) {}
