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
 * A watch on keys of a tree. Its owner polls on its own thread when it can send. Until then, changes stay in the shared
 * history, so a slow client costs no memory and a change does not start a task per watch.
 *
 * <p>Not thread-safe, except that any thread may close it.
 */
public final class KeyWatch implements AutoCloseable {

    /** Approximate size of an event in a message, without keys and values. */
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
     * The result of a poll.
     *
     * @param changes the oldest first; there may be none
     * @param revision all changes up to here have been returned; the current revision unless there is more
     * @param more whether to poll again without waiting for a notification
     */
    public record Batch(List<Change> changes, Revision revision, boolean more) {}

    /** The revision at opening, the first wanted revision, and the {@link CompactionMark} at opening. */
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
     * @param maxBytes limit on keys and values, including previous ones. The revision that reaches it is returned
     *     whole, as the last
     * @throws RevisionCompactedException if changes are no longer kept; it names the first revision that a watch may
     *     start at
     * @throws AccessException if the caller may no longer read the keys
     */
    public Batch poll(int maxBytes) {
        return poll(maxBytes, Long.MAX_VALUE);
    }

    /** Polls only up to a revision, so that several watches can be brought to the same one. */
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
            // The store keeps the state at its oldest revision, but not that revision's changes.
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
