package dev.roster.server.config;

import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;

/** History operations for use in change plans. */
public final class ItemHistory {
    private ItemHistory() {}

    /**
     * Returns the operation that deletes all versions before the given one. Their numbers are not reused.
     *
     * @param version 2 or more
     */
    public static Operation forgetBefore(ItemKey item, long version) {
        return new DeleteKeys(ConfigKeys.versions(item, 1, version - 1)).withoutPrevious();
    }
}
