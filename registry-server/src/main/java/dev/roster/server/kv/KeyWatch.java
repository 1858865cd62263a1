package dev.roster.server.kv;

import dev.roster.server.security.AccessException;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.ChangeSink;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Follows keys of a tree. Its owner polls when it can send, on its own thread. Until then the changes stay in the history, which all
 * watches share: a client that does not read costs no memory, and a change for a thousand watches starts no task for each.
 *
 * <p>For one thread at a time; any may close it.
 */
public final class KeyWatch implements AutoCloseable {

    /** What an event takes in a message beside keys and values, about. */
    private static final int EVENT_BYTES = 64;

    private final Tree tree;
    private final ChangeCursor cursor;
    private final Start start;
    private final KeyWatches.Permission permission;
    private final Runnable release;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** What one revision has changed: at least one key, in the order of the transaction. */
    public record Change(Revision revision, List<KeyEvent> events) {}

    /**
     * What a poll has found.
     *
     * @param changes the oldest first; there may be none
     * @param revision up to which everything has been told: the present one, unless there is more
     * @param more whether to poll again without being asked to
     */
    public record Batch(List<Change> changes, Revision revision, boolean more) {}

    /** The revision at which a watch was opened, the first that it wants, and that of the {@link CompactionMark} then. */
    record Start(Revision opened, long first, long compacted) {}

    KeyWatch(Tree tree, ChangeCursor cursor, Start start, KeyWatches.Permission permission, Runnable release) {
        this.tree = tree;
        this.cursor = cursor;
        this.start = start;
        this.permission = permission;
        this.release = release;
    }

    /** Returns the revision that this member had reached when the watch was opened. */
    public Revision opened() {
        return start.opened;
    }

    /**
     * Returns the next changes; none once it is closed. A watch that throws is closed.
     *
     * @param maxBytes of keys and values, previous ones included. The revision that reaches it is the last, and is whole
     * @throws RevisionCompactedException if changes are no longer kept; it names the first revision that a watch may start at
     * @throws AccessException if the caller may no longer read the keys
     */
    public Batch poll(int maxBytes) {
        return poll(maxBytes, Long.MAX_VALUE);
    }

    /** Polls without telling any change after a revision, so that several watches can be brought to the same one. */
    public Batch poll(int maxBytes, long upTo) {
        if (closed.get()) {
            return new Batch(List.of(), cursor.position(), false);
        }
        try {
            Gathering gathering = new Gathering(maxBytes);
            boolean more = read(upTo, gathering);
            permission.check();
            return new Batch(gathering.changes, cursor.position(), more);
        } catch (RevisionCompactedException | AccessException e) {
            close();
            throw e;
        }
    }

    private boolean read(long upTo, Gathering gathering) {
        long least = start.compacted;
        try {
            boolean more = cursor.read(upTo, gathering);
            if (start.first >= least) {
                return more;
            }
        } catch (RevisionCompactedException e) {
            // The store keeps the state at its oldest revision, but not what that one has changed.
            least = Math.max(least, e.oldest().value() + 1);
        }
        throw new RevisionCompactedException(new Revision(least));
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            cursor.close();
            release.run();
        }
    }

    private final class Gathering implements ChangeSink {

        private final List<Change> changes = new ArrayList<>();
        private long room;

        Gathering(int room) {
            this.room = room;
        }

        @Override
        public boolean changed(Revision revision, List<KeyEvent> events) {
            List<KeyEvent> wanted = new ArrayList<>(events.size());
            for (KeyEvent event : events) {
                if (!tree.contains(event.key())) {
                    permission.doubt();
                } else if (revision.value() >= start.first) {
                    wanted.add(tree.relative(revision.value() > start.compacted
                            ? event
                            : new KeyEvent(event.key(), event.current(), null)));
                    room -= EVENT_BYTES + bytesOf(event.current()) + bytesOf(event.previous());
                }
            }
            if (!wanted.isEmpty()) {
                changes.add(new Change(revision, wanted));
            }
            return room > 0;
        }

        private long bytesOf(@Nullable KeyValue key) {
            return key == null ? 0 : tree.bytesOf(key);
        }
    }
}
