package dev.roster.server.store;

import java.util.List;

/** A state that is built in one member's memory, to be written as a backup. Not thread-safe. */
public interface StateDraft {
    /** Adds a lease, unless it is there. */
    void add(Lease lease);

    /** Adds a key with the revisions that it has, after its lease. All keys are added before the first change. */
    void add(KeyValue key);

    /** Makes puts and deletions at the next revision. */
    void apply(List<? extends Operation> changes);

    ReadView view();

    List<Lease> leases();

    /** Returns how much memory it would take as a store. */
    long bytes();
}
