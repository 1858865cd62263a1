package dev.roster.server.store.state;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import java.lang.invoke.VarHandle;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The data of a replica: versioned keys, history and leases.
 *
 * <p>Only the engine's thread writes; readers take no lock. A revision becomes visible through the volatile write of
 * {@link #revision}, after all of its changes. Compaction has two steps: {@link #oldest} advances immediately, as a
 * pure function of the commands, and rejects older reads; then {@link #prune} frees unreachable versions, a few per
 * command, except those that an image being written needs. Pruning progress is not part of the state.
 */
final class Contents {

    /** Changes that every command prunes, so that neither a long history nor one huge revision blocks later ones. */
    private static final int PRUNED_PER_COMMAND = 64;
    /**
     * A command prunes one more change for this many bytes that it stores. A put thus pays for itself and for its
     * deletion, and pruning keeps up with any load.
     */
    private static final int STORED_BYTES_PER_PRUNED = 128;

    final KeyIndex keys = new KeyIndex();
    final LeaseTable leases = new LeaseTable();
    final History history;
    final PrunedDeletions deletions;

    private final HistoryLimits limits;
    private final List<WeakReference<KeySpaceImage>> pins = new ArrayList<>();
    private long cost;
    private long costAtOldest;
    /** The cost of the history that is pruned or free to be pruned. */
    private long costAtPruned;
    /** Where pruning continues in the revision after {@link #pruned}; null at its beginning. */
    private @Nullable Version nextToPrune;
    private long storedSincePruning;
    private long pruned;
    private long keyBytes;
    private volatile long publishedBytes;
    private volatile long judgingTerm;
    private volatile DataVersion dataVersion = DataVersion.FIRST;
    private volatile Revision revision;
    private volatile Revision oldest;

    /** Makes contents without keys, at a revision. */
    Contents(HistoryLimits limits, Revision revision) {
        this.limits = limits;
        this.history = new History(revision.value());
        this.deletions = new PrunedDeletions(revision.value());
        this.revision = revision;
        this.oldest = revision;
        this.pruned = revision.value();
    }

    Revision revision() {
        return revision;
    }

    Revision oldest() {
        return oldest;
    }

    /** Returns the term of the leader in charge of lease expiry, 0 if there has been none. */
    long judgingTerm() {
        return judgingTerm;
    }

    /** Records the term of the leader in charge of lease expiry; it must not be before the current one. */
    void judgeIn(long term) {
        judgingTerm = term;
    }

    /** Returns the agreed data version. */
    DataVersion dataVersion() {
        return dataVersion;
    }

    /** Agrees on a version, unless a later one is agreed on. */
    void agreeOn(DataVersion version) {
        if (version.isAfter(dataVersion)) {
            dataVersion = version;
        }
    }

    /** Accounts for a change of the next revision. */
    void count(Version change) {
        Version before = change.previous;
        long stored = change.memoryBytes();
        cost += HistoryLimits.costOf(change);
        keyBytes += stored - (before == null ? 0 : before.memoryBytes());
        storedSincePruning += stored;
    }

    /** Publishes the {@linkplain #count counted} changes as the next revision. */
    void publish(Revision next, Version first) {
        history.add(next.value(), first, cost);
        publishBytes();
        revision = next;
    }

    /** Adds a key as of before the first revision. */
    KeyChain load(KeyValue key) {
        keyBytes += key.memoryBytes();
        publishBytes();
        return keys.add(new Version(key.key(), key.modified().value(), key, null));
    }

    /** Returns the estimated memory use in bytes, excluding history within its limit. */
    long bytes() {
        return publishedBytes + (long) leases.count() * Lease.MEMORY_BYTES;
    }

    private void publishBytes() {
        publishedBytes = keyBytes + Math.max(0, cost - costAtPruned - limits.bytes());
    }

    /** Returns the equal value already stored, if any, so that replacement contents share it; else the argument. */
    Value share(Key key, Value value) {
        KeyChain chain = keys.find(key);
        KeyValue known = chain == null ? null : chain.newest().current;
        return known != null && known.value().equals(value) ? known.value() : value;
    }

    /** Drops all history that no image needs any more. */
    void forgetHistory() {
        if (revision.isAfter(oldest)) {
            compact(revision);
        }
        prune(Integer.MAX_VALUE);
    }

    /** Forgets history beyond the limits. */
    void keepWithinLimits() {
        long present = revision.value();
        long keepFrom = Math.max(oldest.value(), present - limits.revisions());
        while (keepFrom < present && cost - costAsOf(keepFrom) > limits.bytes()) {
            keepFrom++;
        }
        if (keepFrom > oldest.value()) {
            compact(new Revision(keepFrom));
        }
    }

    /** Rejects reads and watches before a revision, which must be after the oldest and not in the future. */
    void compact(Revision to) {
        costAtOldest = costAsOf(to.value());
        oldest = to;
    }

    /**
     * Rejects a compacted revision. Called after a read, it validates the read: the fences here and in {@link #prune}
     * ensure that a reader that saw pruned data also sees the newer {@link #oldest}.
     */
    void checkKept(Revision wanted) {
        checkKept(wanted.value());
    }

    void checkKept(long wanted) {
        VarHandle.loadLoadFence();
        Revision kept = oldest;
        if (kept.value() > wanted) {
            throw new RevisionCompactedException(kept);
        }
    }

    /** Returns whether a revision is retained. Called after a read it validates it, as {@link #checkKept} does. */
    boolean keeps(Revision wanted) {
        VarHandle.loadLoadFence();
        return oldest.value() <= wanted.value();
    }

    private long costAsOf(long kept) {
        return kept == oldest.value() ? costAtOldest : history.cost(kept);
    }

    /** Drops some of what was compacted. */
    void prune() {
        prune(PRUNED_PER_COMMAND + storedSincePruning / STORED_BYTES_PER_PRUNED);
        storedSincePruning = 0;
    }

    private void prune(long most) {
        long end = oldest.value();
        if (pruned == end) {
            return;
        }
        end = Math.min(end, oldestPinned());
        VarHandle.storeStoreFence();
        if (pruned < end) {
            costAtPruned = history.cost(end);
        }
        for (long changes = 0; pruned < end && changes < most; changes++) {
            Version change = nextToPrune == null ? Objects.requireNonNull(history.first(pruned + 1)) : nextToPrune;
            nextToPrune = change.next;
            change.previous = null;
            change.next = null;
            if (change.current == null) {
                removeIfGone(change);
            }
            if (nextToPrune == null) {
                history.drop(++pruned);
            }
        }
        publishBytes();
    }

    private void removeIfGone(Version deletion) {
        KeyChain chain = keys.find(deletion.key);
        if (chain != null && chain.newest() == deletion) {
            deletions.add(deletion.key, deletion.revision);
            keys.remove(deletion.key);
        }
    }

    /** Retains what an image needs until it is written or garbage collected. */
    void pin(KeySpaceImage image) {
        pins.add(new WeakReference<>(image));
    }

    private long oldestPinned() {
        long least = Long.MAX_VALUE;
        for (int i = pins.size() - 1; i >= 0; i--) {
            KeySpaceImage image = pins.get(i).get();
            if (image == null || image.written()) {
                pins.remove(i);
            } else {
                least = Math.min(least, image.oldest().value());
            }
        }
        return least;
    }

    /**
     * How much history is kept before the oldest revision is compacted away. A replica compacts by itself, as a pure
     * function of the commands applied; so every replica of a cluster must have the same limits, and they must not
     * change under a log that will be replayed.
     *
     * @param revisions maximum number of revisions before the current one
     * @param bytes maximum cost of the changes and superseded values of these revisions, as {@link #costOf} counts it
     */
    record HistoryLimits(long revisions, long bytes) {

        /**
         * What one change costs beside key and value: {@link Version}, {@link KeyValue}, their revision and slot (measured:
         * docs/internals/store.md).
         */
        static final long CHANGE_BYTES = 160;

        /**
         * At 1,000 writes a second, which is a large cluster, more than three minutes: a client that reconnects, or a
         * page that is read with a cursor, does not have to start over. The bytes are an eighth of a heap of 1 GiB.
         */
        static final HistoryLimits DEFAULT = new HistoryLimits(200_000, 128L * 1024 * 1024);

        /** Returns what keeping a change costs: itself, and the value that it superseded. */
        static long costOf(Version change) {
            Version previous = change.previous;
            return CHANGE_BYTES + (previous == null || previous.current == null ? change.key.size() : previous.bytes);
        }
    }
}
