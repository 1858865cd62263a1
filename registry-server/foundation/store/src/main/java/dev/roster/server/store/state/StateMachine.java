package dev.roster.server.store.state;

import dev.roster.server.store.ChangeSink;
import dev.roster.server.store.Command.ExpireLeases;
import dev.roster.server.store.Command;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.RevisionCause;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.StoreException;
import java.io.DataInput;
import java.io.IOException;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The state of one replica: a pure function of the commands applied to it.
 *
 * <p>{@link #apply} and {@link #restore} are called by one thread at a time, the engine's; everything else by any thread.
 * Equal commands with equal times in equal order give equal snapshots, byte for byte.
 */
public interface StateMachine {

    /** Returns a replica that nothing was applied to yet. */
    static StateMachine empty() {
        return new KeySpace();
    }

    /**
     * Applies a command.
     *
     * @param time the time of the log entry, from the clock of the leader then, which may have jumped either way
     * @throws StoreException if the command was rejected, identically on every replica; nothing was changed
     */
    CommandResult apply(Instant time, Command command);

    /** Returns the state as it is now. */
    ReadView view();

    /** Returns the state at an earlier revision, as {@link Store#viewAt} does. */
    ReadView viewAt(Revision revision);

    /**
     * Reads changes revision by revision, on the caller's thread and without blocking the apply thread.
     *
     * @param after the revision to start after
     * @param most how many revisions to scan, 1 or more
     * @param sink receives the matching changes of each revision that has any
     * @return the last revision scanned; {@code after} itself if there is no later one
     * @throws RevisionCompactedException if changes after {@code after} are compacted, before or during the scan; what
     *     the sink has received is still correct
     */
    Revision readChanges(Revision after, int most, RangeSet ranges, ChangeSink sink);

    /**
     * Returns a kept revision at which some ranges are as they were at a compacted one, without changes in between.
     *
     * @throws RevisionCompactedException if a compacted revision after {@code after} may have changed them
     */
    Revision skipUnchanged(Revision after, RangeSet ranges);

    /** Returns what created a revision that this replica has reached. */
    RevisionCause causeOf(Revision revision);

    /** Returns a lease, if it exists. */
    Optional<Lease> findLease(LeaseId id);

    /** Returns the keys that are attached to a lease, in key order: as of about now, not of one revision. */
    List<Key> keysOf(LeaseId id);

    /** Tells whether a lease is {@linkplain Lease#PUNCTUAL_PREFIX punctual}. */
    boolean isPunctual(LeaseId id);

    /** Returns how many keys a lease holds, in constant time. */
    int keyCount(LeaseId id);

    /** Returns how many {@linkplain Lease#INSTANCE_PREFIX instances} a lease holds, in constant time. */
    int instanceCount(LeaseId id);

    /** Counts the leases that are not punctual, each once per instance and at least once, in constant time. */
    int leaseWeight();

    /** Iterates over the leases without copying them. It may or may not show later grants and revocations. */
    Iterator<LeaseId> leaseIds();

    /** Returns all leases, in no order, as a copy. */
    List<Lease> leases();

    /**
     * Returns the estimated memory of the current keys, values and leases in bytes; cheap to call. An image needs less.
     * History is excluded, except for what exceeds its limit while an image is being written.
     */
    long bytes();

    /** Returns the term of the last leader in charge of lease expiry, see {@link ExpireLeases}; 0 if none. */
    long judgingTerm();

    /** Returns the agreed data version, the newest that may be written. */
    DataVersion dataVersion();

    /** Adds a listener; it is notified from the next command on. */
    void addListener(ApplyListener listener);

    /**
     * Returns an image of the whole state, which does not change when further commands are applied. Called by the
     * engine's thread; the image may be written by another, once. What it needs stays in memory until it is written, or
     * garbage collected.
     */
    StateImage image();

    /**
     * Drops the history, except what an image being written needs. Only for an engine that is about to replace the
     * state and will not continue with the old one; frees memory to hold both.
     */
    void forgetHistory();

    /**
     * Replaces the state by that of an image, at one moment, and tells the listeners. When it fails, nothing was replaced.
     *
     * @throws CorruptStateException if the bytes are not a whole image of a known version
     */
    void restore(DataInput input) throws IOException;
}
