package dev.roster.server.store.raft.simulation;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * A thread of a simulated process. It runs its tasks in order, each after a short random delay, so that threads interleave
 * differently with each seed. A pool has one thread, whatever its size.
 */
public final class SimulatedExecutor extends AbstractExecutorService implements ScheduledExecutorService {

    private static final int WAKE_UP_NANOS = 200_000;

    private final EventLoop loop = EventLoop.current();
    private final SimulatedProcess process = loop.process();
    private final Queue<Runnable> ready = new ArrayDeque<>();

    /** Never started: Atomix asks which thread it is on. */
    private final Thread thread;
    private boolean awake;
    private boolean shutDown;

    /** Has the parameters of the {@code ScheduledThreadPoolExecutor} that it replaces. */
    public SimulatedExecutor(int size, ThreadFactory threads) {
        thread = threads.newThread(() -> {});
    }

    @Override
    public void execute(Runnable task) {
        loop.afterSyncs(() -> enqueue(task));
    }

    /** Runs the task at once: Atomix waits for it when it creates a thread context. */
    @Override
    public Future<?> submit(Runnable task) {
        run(task);
        return CompletableFuture.completedFuture(null);
    }

    private void enqueue(Runnable task) {
        ready.add(task);
        if (!awake) {
            awake = true;
            loop.after(loop.random().nextInt(WAKE_UP_NANOS), this::runNext);
        }
    }

    private void runNext() {
        if (shutDown || !process.isAlive()) {
            return;
        }
        if (process.pausedUntil() > loop.nanoTime()) {
            loop.after(process.pausedUntil() - loop.nanoTime(), this::runNext);
        } else if (ready.isEmpty()) {
            awake = false;
        } else {
            run(ready.poll());
            loop.asTest(process::taskDone);
            awake = !ready.isEmpty() || loop.effectTime() > loop.nanoTime();
            if (awake) {
                loop.after(loop.random().nextInt(WAKE_UP_NANOS / 4), this::runNext);
            }
        }
    }

    private void run(Runnable task) {
        loop.in(process, thread, () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                // A process that has halted fails its next disk operation, where a real one would not get.
                if (process.isAlive()) {
                    throw e;
                }
            }
            return null;
        });
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return new Timer(task, 0).start(unit.toNanos(delay));
    }

    /** Unlike the JDK's, it does not make up for the runs that a pause has cost. */
    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        return scheduleWithFixedDelay(task, delay, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
        return new Timer(task, unit.toNanos(period)).start(unit.toNanos(delay));
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        throw new AssertionError("neither Roster nor Atomix schedules a Callable");
    }

    @Override
    public void shutdown() {
        execute(this::shutdownNow);
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutDown = true;
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return shutDown;
    }

    @Override
    public boolean isTerminated() {
        return shutDown;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return shutDown;
    }

    private final class Timer extends CompletableFuture<Void> implements ScheduledFuture<Void> {

        private final Runnable task;
        private final long period;
        private long due;
        private boolean cancelled;

        Timer(Runnable task, long period) {
            this.task = task;
            this.period = period;
        }

        Timer start(long delay) {
            due = loop.effectTime() + delay;
            loop.after(delay, () -> {
                if (!cancelled) {
                    enqueue(this::fire);
                }
            });
            return this;
        }

        private void fire() {
            if (!cancelled) {
                task.run();
                if (period > 0) {
                    start(period);
                }
            }
        }

        @Override
        public boolean cancel(boolean interrupt) {
            cancelled = true;
            return true;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(due - loop.nanoTime(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}
