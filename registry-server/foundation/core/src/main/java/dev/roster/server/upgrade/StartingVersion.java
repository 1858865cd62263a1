package dev.roster.server.upgrade;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gives a cluster the data version that it needs before it takes writes: the newest if it is new, and otherwise that of the
 * previous release, whose members may still be running. A cluster is new while its store has never been written. Thread-safe.
 */
public final class StartingVersion {
    private final Store store;
    private final Consumer<String> refusal;

    /** @param refusal stops this member with a message */
    public StartingVersion(Store store, Consumer<String> refusal) {
        this.store = store;
        this.refusal = refusal;
    }

    public boolean isReached() {
        return !DataVersion.PREVIOUS.isAfter(store.dataVersion());
    }

    /** Makes one attempt, and returns whether the version is reached. The store throws while there is no leader. */
    public synchronized boolean reach() {
        if (!isReached()) {
            // The local store is also empty, or of an old version, before a member has caught up.
            boolean isNew = Outcome.await(store.linearizableView()).revision().equals(Revision.ZERO);
            if (!isReached() && !(isNew && tryToAgreeOn(DataVersion.NEWEST).isEmpty())) {
                refuse(tryToAgreeOn(DataVersion.PREVIOUS));
            }
        }
        return isReached();
    }

    /** Agrees on a version, or returns the members that do not support it. */
    private List<String> tryToAgreeOn(DataVersion version) {
        try {
            Outcome.await(store.agreeOn(version, true));
            return List.of();
        } catch (DataVersionUnknownException e) {
            return e.members();
        }
    }

    private void refuse(List<String> members) {
        if (!members.isEmpty()) {
            refusal.accept("A rolling upgrade needs the previous release, and these members run an older one: "
                    + String.join(", ", members) + ". Nothing was changed. Stop all members, and start this release"
                    + " on the same data; see docs/operating/upgrade.md.");
        }
    }
}
