package dev.roster.server.job;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs that are due at about the same time one after the other, because waking a thread costs more than most
 * runs. Tasks that are still waiting after {@link #MAX_WAIT} get a thread each. Thread-safe.
 */
final class BatchingExecutor implements JobExecutor {
    /**
     * Deadlines are rounded up to a multiple of this. Delays are multiples of 100 ms and count from the end of a run,
     * so with exactly 100 ms each job would just miss its slot.
     */
    static final Duration SLOT = Duration.ofMillis(104);
    static final Duration MAX_WAIT = Duration.ofMillis(10);

    /** Every fifth slot is shared by the jobs with a delay of half a second or more. */
    private static final int SHARED_EVERY = 5;

    private final ScheduledExecutorService timer;
    private final ExecutorService pool;
    private final LongSupplier nanoTime;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    /** Guarded by this. */
    private final Map<Long, List<Runnable>> slots = new HashMap<>();
    /** The timer's thread, while it fires a slot. */
    private volatile @Nullable Thread firing;

    BatchingExecutor(ScheduledExecutorService timer, ExecutorService pool, LongSupplier nanoTime) {
        this.timer = timer;
        this.pool = pool;
        this.nanoTime = nanoTime;
    }

    @Override
    public void execute(Runnable task) {
        if (Thread.currentThread().equals(firing)) {
            waiting.add(task);
        } else {
            pool.execute(task);
        }
    }

    @Override
    public synchronized void schedule(Runnable task, Duration delay) {
        if (delay.isZero()) {
            timer.execute(task);
            return;
        }
        long now = nanoTime.getAsLong();
        slots.computeIfAbsent(slotFor(now, delay), slot -> {
            var _ = timer.schedule(() -> fire(slot), slot * SLOT.toNanos() - now, TimeUnit.NANOSECONDS);
            return new ArrayList<>();
        }).add(task);
    }

    /** Moves toward the next shared slot by up to a quarter of the delay, so that slower jobs come to run together. */
    static long slotFor(long now, Duration delay) {
        long earliest = Math.ceilDiv(now + delay.toNanos(), SLOT.toNanos());
        return earliest + Math.min(Math.floorMod(-earliest, SHARED_EVERY), delay.toNanos() / SLOT.toNanos() / 4);
    }

    private synchronized List<Runnable> take(long slot) {
        return Objects.requireNonNull(slots.remove(slot));
    }

    private void fire(long slot) {
        firing = Thread.currentThread();
        try {
            take(slot).forEach(Runnable::run);
        } finally {
            firing = null;
            startWorkers(1);
        }
    }

    private void startWorkers(int count) {
        boolean enough = false;
        try {
            int tasks = waiting.size();
            for (int i = 0; i < count; i++) {
                pool.execute(this::work);
            }
            enough = count >= tasks;
        } finally {
            // Also if no thread could be created.
            if (!enough) {
                var _ = timer.schedule(() -> startWorkers(waiting.size()), MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
            }
        }
    }

    private void work() {
        for (Runnable task = waiting.poll(); task != null; task = waiting.poll()) {
            task.run();
        }
    }

    @Override
    public void shutdown() {
        timer.shutdownNow();
        pool.shutdownNow();
    }
}
