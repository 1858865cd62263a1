package dev.roster.server.store.raft.proposal;

import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.codec.CommandCodec;
import dev.roster.server.store.codec.CommandOutcome;
import dev.roster.server.store.raft.LogMetrics;
import io.netty.util.internal.ThreadExecutorMap;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Completes the futures of an applied batch. A command proposed on a Netty event loop completes on that loop, which
 * saves waking a thread in between; so a loop must never wait for it. All others complete on the executor. Thread-safe.
 */
final class OutcomeDelivery {
    /** Larger outcomes would hold up the other connections of an event loop. */
    private static final int MAX_BYTES_FOR_EVENT_LOOPS = 16 * 1024;

    private final Executor executor;
    private final LongSupplier nanoTime;
    private final LogMetrics metrics;

    OutcomeDelivery(Executor executor, LongSupplier nanoTime, LogMetrics metrics) {
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.metrics = metrics;
    }

    /** Returns where a command that the current thread proposes will complete. */
    Executor executorOfCaller() {
        Executor eventLoop = Thread.currentThread().isVirtual() ? null : ThreadExecutorMap.currentExecutor();
        return eventLoop == null ? executor : eventLoop;
    }

    void deliver(List<PendingCommand> commands, byte[] encoded) {
        Outcomes outcomes = new Outcomes(encoded);
        if (encoded.length > MAX_BYTES_FOR_EVENT_LOOPS) {
            executor.execute(() -> complete(commands, outcomes, _ -> true));
            return;
        }
        List<Executor> threads = new ArrayList<>(2);
        for (PendingCommand pending : commands) {
            Executor thread = pending.completesOn;
            if (!threads.contains(thread)) {
                threads.add(thread);
                runOn(thread, () -> complete(commands, outcomes, thread::equals));
            }
        }
    }

    private void runOn(Executor thread, Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException _) {
            executor.execute(task);
        }
    }

    private void complete(List<PendingCommand> commands, Outcomes outcomes, Predicate<Executor> isOwn) {
        long now = nanoTime.getAsLong();
        Iterator<CommandOutcome> next = outcomes.decoded().iterator();
        for (PendingCommand pending : commands) {
            CommandOutcome outcome = pending.command != null && next.hasNext() ? next.next() : null;
            if (!isOwn.test(pending.completesOn)) {
                continue;
            }
            if (pending.command == null) {
                pending.barrier.complete(null);
                continue;
            }
            metrics.recordCommand(now - pending.since);
            switch (outcome) {
                case null ->
                    pending.fail(new OutcomeUnknownException("the outcome was discarded before it could be returned"));
                case CommandOutcome.Done done -> pending.result.complete(done.result());
                case CommandOutcome.Refused refused -> pending.fail(refused.reason());
            }
        }
    }

    /** Decoded once, and not on the apply thread. */
    private static final class Outcomes {
        private final byte[] encoded;
        private @Nullable List<CommandOutcome> decoded;

        Outcomes(byte[] encoded) {
            this.encoded = encoded;
        }

        synchronized List<CommandOutcome> decoded() {
            if (decoded == null) {
                decoded = CommandCodec.decodeOutcomes(encoded);
            }
            return decoded;
        }
    }
}
