package dev.roster.server.cluster;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;

/** Ends an upgrade: the cluster begins to write the newest formats, which earlier releases cannot read. */
public final class UpgradeFinalizer {

    private final Store store;

    public UpgradeFinalizer(Store store) {
        this.store = store;
    }

    /**
     * Raises the data version to the newest, unless it is there already. Blocks.
     *
     * @throws dev.roster.server.store.StoreException.DataVersionUnknownException if a member is older or unreachable
     */
    public void finalizeUpgrade() {
        Outcome.await(store.agreeOn(DataVersion.NEWEST));
    }
}
