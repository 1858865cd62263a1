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
 * Runs heavy tasks on a few platform threads. Callers take turns, and none has all threads. A task that waits for the store lets
 * another one compute meanwhile. Thread-safe.
 */
public final class FairCpuExecutor implements AutoCloseable {

    /** Most tasks that have begun, those that wait for the store included. Each has a thread. */
    static final int MAX_BEGUN = 256;

    private static final long IDLE_SECONDS = 10;

    private final WorkLimits limits;
    private final ExecutorService threads;
    private final Counter refused;

    // All below is guarded by this.
    /** By caller, in the order of their turns; only those that have something here. */
    private final Map<String, Share> shares = new LinkedHashMap<>();
    private final Deque<CpuTask<?>> resuming = new ArrayDeque<>();
    private int waiting;
    private int begun;
    private int computing;

    /** Makes it, without any thread as yet. */
    public FairCpuExecutor(WorkLimits limits, MeterRegistry meters) {
        this.limits = limits;
        this.threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS,
                new SynchronousQueue<>(), HeavyThread::new);
        this.refused = Counter.builder("roster.work.refused")
                .description("Heavy tasks that were refused, since too many were there").register(meters);
        Gauge.builder("roster.work.waiting", this, FairCpuExecutor::waiting)
                .description("Heavy tasks that wait to begin")
                .register(meters);
        Gauge.builder("roster.work.computing", this, FairCpuExecutor::computing).description("Heavy tasks that compute")
                .register(meters);
    }

    /** What one caller has here. */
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
     * Runs a task when its turn has come, and waits for it. On a thread that does heavy work already it is run at once.
     *
     * @param holder on whose behalf; callers share by this
     * @return its result
     * @throws WorkRefusedException if it was not begun, since too much is waiting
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
            // The server stops, and with it whatever this was for.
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
                        + " s behind others that take long; nothing was done");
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
            throw new WorkRefusedException("Too many requests that take long are waiting; nothing was done");
        }
        share.waiting.add(task);
        waiting++;
        beginNext();
    }

    /** Takes back a task that has not begun; tells whether it was so. */
    private synchronized boolean withdraw(CpuTask<?> task) {
        boolean withdrawn = task.share().waiting.remove(task);
        if (withdrawn) {
            waiting--;
            forgetIfEmpty(task.share());
        }
        return withdrawn;
    }

    /** Lets tasks compute for which there is room: first those that were begun before. */
    private void beginNext() {
        while (computing < limits.threads()) {
            CpuTask<?> task = resuming.poll();
            if (task != null) {
                compute(task.share());
                task.mayGoOn.release();
                continue;
            }
            Share share = begun < MAX_BEGUN ? nextInTurn() : null;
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

    /** Returns the first that has something to begin and not its share; it is the last one then. */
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

    /** A task is about to wait for something that is no work. */
    synchronized void pause(CpuTask<?> task) {
        computing--;
        task.share().computing--;
        beginNext();
    }

    /** A task has waited and wants to go on. */
    void resume(CpuTask<?> task) {
        synchronized (this) {
            resuming.add(task);
            beginNext();
        }
        task.mayGoOn.acquireUninterruptibly();
    }

    /** A task has ended. */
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

    /** Returns how many callers have something here. */
    synchronized int holders() {
        return shares.size();
    }

    /** Ends the threads; tasks that have begun are interrupted. */
    @Override
    public void close() {
        threads.shutdownNow();
    }

    /**
     * How much heavy work there may be at the same time.
     *
     * @param threads how many tasks compute at once
     * @param maxWaiting most tasks that wait until they may begin
     * @param maxWait longest that a task waits until it begins
     */
    public record WorkLimits(int threads, int maxWaiting, Duration maxWait) {

        /** Returns how many tasks compute at once, unless it is said: half of the processors, at least two, so that one long task never is all. */
        public static int defaultThreads(int processors) {
            return Math.max(2, processors / 2);
        }

        /** Returns how many of the threads one caller may have: one is always left for somebody else. */
        int threadsOfOne() {
            return Math.max(1, threads - 1);
        }

        /** Returns how many tasks of one caller may wait. */
        int waitingOfOne() {
            return Math.max(1, maxWaiting / 2);
        }
    }

    /** Heavy work that was not begun, because too much of it is there already. Nothing was done. */
    public static final class WorkRefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        WorkRefusedException(String message) {
            super(message, null, false, false);
        }
    }

    /** A platform thread that does heavy work, one task at a time. */
    static final class HeavyThread extends Thread implements PausingThread {

        /** What it does; read and written by the thread itself alone. */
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
