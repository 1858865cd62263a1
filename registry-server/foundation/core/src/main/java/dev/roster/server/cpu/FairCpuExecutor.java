package dev.roster.server.cpu;

import dev.roster.server.store.PausingThread;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs CPU-heavy tasks on a few platform threads, round-robin among callers and with a limit per caller. A task that
 * blocks on the store yields its slot meanwhile. Thread-safe.
 */
public final class FairCpuExecutor implements AutoCloseable {

    /** Maximum started tasks, including those blocked on the store. Each has a thread. */
    static final int MAX_BEGUN = 256;

    private static final long IDLE_SECONDS = 10;

    private final WorkLimits limits;
    private final ExecutorService threads;
    private final Counter refused;

    // All below is guarded by this.
    /** By caller, in round-robin order; only callers with queued or started tasks. */
    private final Map<String, Share> shares = new LinkedHashMap<>();
    private final Deque<CpuTask<?>> resuming = new ArrayDeque<>();
    private int waiting;
    private int begun;
    private int computing;

    /** Creates the executor; threads are started on demand. */
    public FairCpuExecutor(WorkLimits limits, MeterRegistry meters) {
        this.limits = limits;
        this.threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS,
                new SynchronousQueue<>(), HeavyThread::new);
        this.refused = Counter.builder("roster.work.refused")
                .description("CPU-heavy tasks rejected because the queue was full").register(meters);
        Gauge.builder("roster.work.waiting", this, FairCpuExecutor::waiting)
                .description("Queued CPU-heavy tasks")
                .register(meters);
        Gauge.builder("roster.work.computing", this, FairCpuExecutor::computing)
                .description("Running CPU-heavy tasks, such as validating a large document")
                .register(meters);
    }

    /** One caller's queued and started tasks. */
    static final class Share {
        private final String holder;
        private final Deque<CpuTask<?>> waiting = new ArrayDeque<>();
        private int begun;
        private int computing;

        Share(String holder) {
            this.holder = holder;
        }

        private boolean isEmpty() {
            return waiting.isEmpty() && begun == 0;
        }
    }

    /**
     * Queues a task and waits for its result. On one of this executor's threads it runs directly.
     *
     * @param holder identifies the caller for fair sharing
     * @return its result
     * @throws WorkRefusedException if it was not started, because the queue was full or the wait too long
     * @throws Exception what the task threw
     */
    public <T extends @Nullable Object> T call(String holder, Callable<T> work) throws Exception {
        if (Thread.currentThread() instanceof HeavyThread) {
            return work.call();
        }
        CpuTask<T> task = new CpuTask<>(this, work);
        enter(holder, task);
        try {
            return result(task);
        } catch (InterruptedException e) {
            // The server is shutting down, so the result is no longer needed.
            if (!withdraw(task)) {
                task.cancel(true);
            }
            throw e;
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case Exception cause -> throw cause;
                case Error cause -> throw cause;
                case null, default -> throw e;
            }
        }
    }

    private <T extends @Nullable Object> T result(CpuTask<T> task) throws InterruptedException, ExecutionException {
        try {
            return task.get(limits.maxWait().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            if (withdraw(task)) {
                refused.increment();
                throw new WorkRefusedException("The request has waited for " + limits.maxWait().toSeconds()
                        + " s behind other expensive requests; nothing was done");
            }
            return task.get();
        }
    }

    private synchronized void enter(String holder, CpuTask<?> task) {
        Share share = shares.computeIfAbsent(holder, Share::new);
        task.share = share;
        if (waiting >= limits.maxWaiting() || share.waiting.size() >= limits.waitingOfOne()) {
            forgetIfEmpty(share);
            refused.increment();
            throw new WorkRefusedException("Too many expensive requests are waiting; nothing was done");
        }
        share.waiting.add(task);
        waiting++;
        beginNext();
    }

    /** Removes a task from the queue; returns false if it has already started. */
    private synchronized boolean withdraw(CpuTask<?> task) {
        boolean withdrawn = task.share().waiting.remove(task);
        if (withdrawn) {
            waiting--;
            forgetIfEmpty(task.share());
        }
        return withdrawn;
    }

    /** Fills free slots, resuming paused tasks before starting new ones. */
    private void beginNext() {
        while (computing < limits.threads()) {
            CpuTask<?> task = resuming.poll();
            if (task != null) {
                compute(task.share());
                task.mayGoOn.release();
                continue;
            }
            Share share = begun < MAX_BEGUN && !threads.isShutdown() ? nextInTurn() : null;
            if (share == null) {
                return;
            }
            begun++;
            share.begun++;
            waiting--;
            compute(share);
            threads.execute(share.waiting.remove());
        }
    }

    private void compute(Share share) {
        computing++;
        share.computing++;
    }

    /** Returns the first caller with a queued task that is below its limits, and moves it to the back. */
    private @Nullable Share nextInTurn() {
        for (Iterator<Share> all = shares.values().iterator(); all.hasNext();) {
            Share share = all.next();
            if (!share.waiting.isEmpty() && share.computing < limits.threadsOfOne() && share.begun < MAX_BEGUN / 2) {
                all.remove();
                shares.put(share.holder, share);
                return share;
            }
        }
        return null;
    }

    private void forgetIfEmpty(Share share) {
        if (share.isEmpty()) {
            shares.remove(share.holder, share);
        }
    }

    /** Frees the slot of a task that is about to block. */
    synchronized void pause(CpuTask<?> task) {
        computing--;
        task.share().computing--;
        beginNext();
    }

    /** Blocks until a paused task gets a slot again. */
    void resume(CpuTask<?> task) {
        synchronized (this) {
            resuming.add(task);
            beginNext();
        }
        task.mayGoOn.acquireUninterruptibly();
    }

    synchronized void end(CpuTask<?> task) {
        computing--;
        begun--;
        task.share().computing--;
        task.share().begun--;
        forgetIfEmpty(task.share());
        beginNext();
    }

    private synchronized int waiting() {
        return waiting;
    }

    private synchronized int computing() {
        return computing;
    }

    /** Returns how many callers have queued or started tasks. */
    synchronized int holders() {
        return shares.size();
    }

    /** Ends the threads; tasks that have begun are interrupted. */
    @Override
    public synchronized void close() {
        threads.shutdownNow();
    }

    /**
     * The concurrency and queue limits.
     *
     * @param threads how many tasks compute at once
     * @param maxWaiting maximum queued tasks
     * @param maxWait maximum time in the queue
     */
    public record WorkLimits(int threads, int maxWaiting, Duration maxWait) {

        /** Returns half the cores, but at least two, so that one long task never blocks all others. */
        public static int defaultThreads(int processors) {
            return Math.max(2, processors / 2);
        }

        /** Returns the thread limit per caller, which leaves one for other callers unless there is only one. */
        int threadsOfOne() {
            return Math.max(1, threads - 1);
        }

        /** Returns how many tasks of one caller may wait. */
        int waitingOfOne() {
            return Math.max(1, maxWaiting / 2);
        }
    }

    /** A task was rejected because the executor is overloaded. Nothing was done. */
    public static final class WorkRefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        WorkRefusedException(String message) {
            super(message, null, false, false);
        }
    }

    /** A platform thread that does heavy work, one task at a time. */
    static final class HeavyThread extends Thread implements PausingThread {

        /** The current task; accessed only by this thread. */
        @Nullable
        CpuTask<?> task;

        HeavyThread(Runnable worker) {
            super(worker, "roster-work");
            setDaemon(true);
        }

        @Override
        public void pause() {
            Objects.requireNonNull(task).pause();
        }

        @Override
        public void resume() {
            Objects.requireNonNull(task).resume();
        }
    }
}
