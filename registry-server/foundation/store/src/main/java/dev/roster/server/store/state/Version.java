package dev.roster.server.store.state;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * One change of one key, and a link of two lists: the older versions of the same key, and the other changes of the same
 * revision. Written by the thread that applies before the revision is published, apart from the two links, which
 * compaction cuts later: readers who may still follow them fail the check in {@link RevisionView}.
 */
final class Version {
    final Key key;
    final long revision;

    /** The key after the change, null if it was deleted. */
    final @Nullable KeyValue current;

    /** The size of key and value, 0 for a deletion. Kept here because reading it from them costs five cache misses. */
    final int bytes;

    /** The version before; null if there was none or it is compacted. */
    @Nullable
    Version previous;

    /** The change that came next at the same revision, in the order of the transaction. */
    @Nullable
    Version next;

    Version(Key key, long revision, @Nullable KeyValue current, @Nullable Version previous) {
        this.key = key;
        this.revision = revision;
        this.current = current;
        this.bytes = current == null ? 0 : key.size() + current.value().size();
        this.previous = previous;
    }

    /** Returns {@link KeyValue#memoryBytes} of the key after the change, 0 if it was deleted. */
    long memoryBytes() {
        return current == null ? 0 : KeyValue.OWN_BYTES + bytes;
    }

    /** Returns the change as watches see it. */
    KeyEvent event() {
        Version before = previous;
        return new KeyEvent(key, current, before == null ? null : before.current);
    }
}
