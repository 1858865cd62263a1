package dev.roster.server.capacity;

import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The bytes by which each owner has grown since a revision, less what it has deleted. Not thread-safe. */
final class Growth {
    private final Map<Owner, Long> bytes = new HashMap<>();
    private Revision counted;

    Growth(Revision since) {
        this.counted = since;
    }

    long of(Owner owner) {
        return bytes.getOrDefault(owner, 0L);
    }

    void catchUp(ReadView view) {
        if (!view.revision().isAfter(counted)) {
            return;
        }
        try {
            view.changes(KeyRange.ALL, counted, (_, events) -> {
                for (KeyEvent event : events) {
                    add(event.previous(), -1);
                    add(event.current(), 1);
                }
                return true;
            });
        } catch (RevisionCompactedException e) {
            // A snapshot or a restore has replaced the state, so the counts are of data that may be gone.
            bytes.clear();
        }
        counted = view.revision();
    }

    private void add(@Nullable KeyValue stored, int sign) {
        if (stored != null) {
            Owner.of(stored).withNamespace()
                    .forEach(owner -> bytes.merge(owner, sign * stored.memoryBytes(), Growth::sum));
        }
    }

    /** Returns null for zero, so that a map drops the entry. */
    static @Nullable Long sum(long one, long other) {
        return one + other == 0 ? null : one + other;
    }
}
