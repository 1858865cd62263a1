package dev.roster.api.overview;

import dev.roster.api.secrets.StoreFailure;

/**
 * A secret store from which references cannot be refreshed, as far as the caller may read their items.
 *
 * @param name the store's name
 * @param references how many references fail
 * @param item the item with the oldest failure
 * @param failure that failure
 */
public record FailingStore(String name, int references, String item, StoreFailure failure) {}
