package dev.roster.server.store.raft.proposal;

import dev.roster.server.store.StoreException.StoreOverloadedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets readers wait until this replica has applied everything acknowledged before they arrived. One round runs at a
 * time: it obtains a {@code ReadIndex} and waits until that entry is applied locally. Readers that arrive meanwhile
 * share the next round, which starts as soon as this one ends. A round that gets no index, or takes too long, falls
 * back to proposing a log entry. Thread-safe.
 */
public final class ReadBarrier {

    /** Readers that may wait for the next round. */
    static final int MAX_WAITING = Proposer.MAX_QUEUED_COMMANDS;

    /** The read index if it cannot be determined. */
    public static final long UNKNOWN = -1;

    /** The first tick may come just after a round has begun. */
    private static final int MAX_TICKS = 2;

    private final Supplier<CompletableFuture<Long>> readIndex;
    private final Supplier<CompletableFuture<Void>> logEntry;
    private final Executor completions;

    private List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private @Nullable Round round;
    private long applied;
    private boolean closed;

    private static final class Round {
        final List<CompletableFuture<Void>> readers;
        long index = Long.MAX_VALUE;
        int ticks;

        Round(List<CompletableFuture<Void>> readers) {
            this.readers = readers;
        }
    }

    /**
     * Creates a barrier.
     *
     * @param logEntry completes when an entry that is proposed now is applied here
     * @param completions runs the readers' continuations; takes tasks until this is closed
     */
    public ReadBarrier(Supplier<CompletableFuture<Long>> readIndex, Supplier<CompletableFuture<Void>> logEntry,
            Executor completions) {
        this.readIndex = readIndex;
        this.logEntry = logEntry;
        this.completions = completions;
    }

    /** Waits for a round that begins after this call. */
    public CompletableFuture<Void> next() {
        CompletableFuture<Void> reader = new CompletableFuture<>();
        synchronized (this) {
            if (waiting.size() >= MAX_WAITING) {
                return CompletableFuture.failedFuture(new StoreOverloadedException(Duration.ofSeconds(1)));
            }
            waiting.add(reader);
        }
        begin();
        return reader;
    }

    private void begin() {
        Round begun;
        boolean asks;
        synchronized (this) {
            if (round != null || waiting.isEmpty()) {
                return;
            }
            begun = new Round(waiting);
            round = begun;
            waiting = new ArrayList<>();
            asks = !closed;
        }
        if (asks) {
            var _ = readIndex.get().thenAccept(index -> found(begun, index));
        } else {
            turnToLog(begun);
        }
    }

    private void found(Round asking, long index) {
        if (index == UNKNOWN) {
            turnToLog(asking);
            return;
        }
        synchronized (this) {
            asking.index = index;
            endIfApplied();
        }
    }

    /** Records the index of a batch that this replica has applied. */
    public synchronized void applied(long index) {
        applied = index;
        endIfApplied();
    }

    private void endIfApplied() {
        Round ended = round;
        if (ended != null && ended.index <= applied && !closed) {
            round = null;
            completions.execute(() -> {
                begin();
                ended.readers.forEach(reader -> reader.complete(null));
            });
        }
    }

    /** The next round does not wait for the entry, which takes seconds while there is no leader. */
    private void turnToLog(Round failed) {
        synchronized (this) {
            if (round != failed) {
                return;
            }
            round = null;
        }
        var _ = logEntry.get().whenComplete((_, error) -> failed.readers.forEach(reader -> {
            if (error == null) {
                reader.complete(null);
            } else {
                reader.completeExceptionally(error);
            }
        }));
        synchronized (this) {
            if (!closed) {
                // Without a leader each round fails immediately, and would occupy this thread while readers arrive.
                completions.execute(this::begin);
                return;
            }
        }
        begin();
    }

    /** Abandons a round whose response was lost or whose entry is not applied. Call about ten times a second. */
    public void tick() {
        Round late;
        synchronized (this) {
            late = round != null && (++round.ticks >= MAX_TICKS || closed) ? round : null;
        }
        if (late != null) {
            turnToLog(late);
        }
    }

    /** Makes all readers fall back to the log, which rejects them once it is closed. */
    public void close() {
        synchronized (this) {
            closed = true;
        }
        tick();
    }
}
