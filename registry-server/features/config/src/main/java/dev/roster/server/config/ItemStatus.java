package dev.roster.server.config;

import org.jspecify.annotations.Nullable;

/**
 * An item's state at some revision, which may be that it does not exist.
 *
 * @param item which one
 * @param release the current version, null if there is no such item
 */
public record ItemStatus(ItemKey item, @Nullable Release release) {}
