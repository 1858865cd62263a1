package dev.roster.api.secrets;

import java.util.List;

/**
 * Lets items refer to secrets. Each pattern is a name, or the start of one followed by {@code *}.
 *
 * @param items patterns of item names
 * @param paths patterns of paths as references have them, without the store's prefix
 */
public record StoreAccess(List<String> items, List<String> paths) {}
