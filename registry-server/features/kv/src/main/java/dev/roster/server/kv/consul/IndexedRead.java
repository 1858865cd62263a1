package dev.roster.server.kv.consul;

import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A read result from the local replica, with its index for blocking queries. */
public final class IndexedRead<T> {

    private final List<T> found;
    private final long index;
    private final Store store;
    private final KeyRange range;
    private final Revision revision;

    /** @param range store keys, one of which changes after {@code revision} whenever the result does */
    IndexedRead(List<T> found, long index, Store store, KeyRange range, Revision revision) {
        this.found = found;
        // A restore brings back old indexes, and a client waits for a higher one.
        long restored = RestoreMark.read(store.view()).revision();
        this.index = restored > revision.value() ? index : Math.max(index, restored);
        this.store = store;
        this.range = range;
        this.revision = revision;
    }

    public List<T> found() {
        return found;
    }

    /** Returns the last revision that may have changed it, 0 if none has. It is the same on all members. */
    public long index() {
        return index;
    }

    /** Returns a future that the executor completes when the result may have changed. Cancel it to stop waiting. */
    public CompletableFuture<Boolean> change(Executor executor) {
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        ChangeCursor cursor = store.cursor(List.of(range), revision,
                () -> executor.execute(() -> changed.complete(true)));
        try {
            boolean more = true;
            while (more && !changed.isDone()) {
                more = cursor.read(Long.MAX_VALUE, (_, _) -> {
                    changed.complete(true);
                    return false;
                });
            }
        } catch (RevisionCompactedException e) {
            changed.complete(true);
        }
        var _ = changed.whenComplete((_, _) -> cursor.close());
        return changed;
    }
}
