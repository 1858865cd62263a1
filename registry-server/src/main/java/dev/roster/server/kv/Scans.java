package dev.roster.server.kv;

import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Decides where ranges are read. Short ones are read by whoever asks, at once. That may be an event loop, which many connections wait
 * for, so long ones take turns on an executor.
 */
public final class Scans {

    /** Most keys that are passed on the thread that asks: about a millisecond. */
    static final int SHORT_SPAN = 10_000;

    private final Executor executor;

    /** @param executor has a bounded queue; whom it rejects is told that the member is busy */
    public Scans(Executor executor) {
        this.executor = executor;
    }

    /** Does some work that passes ranges of the store. */
    public <T> CompletableFuture<T> run(ReadView view, List<KeyRange> ranges, Supplier<T> work) {
        return areShort(view, ranges) ? CompletableFuture.completedFuture(work.get()) : aside(work);
    }

    /** Does some work that may take long however few the keys are. */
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
