package dev.roster.api.secrets;

import org.jspecify.annotations.Nullable;

/**
 * The result of moving a value into Roster's own store.
 *
 * @param reference what stands in its place
 * @param version the item's new version; null if it waits for review
 * @param changeSet the id of the change set that waits for review, otherwise null
 */
public record SecretMoved(String reference, @Nullable Long version, @Nullable Long changeSet) {}
