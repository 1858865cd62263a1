package dev.roster.server.kv;

import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Chooses the thread for range scans. Short scans run at once on the calling thread. That may be an event loop shared
 * by many connections, so long ones run on an executor.
 */
public final class Scans {

    /** Maximum number of keys scanned on the calling thread: about a millisecond. */
    static final int SHORT_SPAN = 10_000;

    private final Executor executor;

    /** Creates the dispatcher; {@code executor} has a bounded queue, and a rejection is reported as overload. */
    public Scans(Executor executor) {
        this.executor = executor;
    }

    /** Runs work that scans these ranges. */
    public <T> CompletableFuture<T> run(ReadView view, List<KeyRange> ranges, Supplier<T> work) {
        return areShort(view, ranges) ? CompletableFuture.completedFuture(work.get()) : aside(work);
    }

    /** Runs work on the executor, however few keys it touches. */
    public <T> CompletableFuture<T> aside(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, executor);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(Steps.busy());
        }
    }

    private static boolean areShort(ReadView view, List<KeyRange> ranges) {
        int left = SHORT_SPAN;
        for (KeyRange range : ranges) {
            left -= range.isSingleKey() ? 1 : view.span(range, left);
        }
        return left > 0;
    }
}
