package dev.roster.server.store.state;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs many short tasks on few threads of an executor: a change that wakes a thousand watches does not start a thousand
 * threads. As long as tasks wait, one more worker is requested. With virtual threads that one begins when a core is
 * free, so a task that blocks holds up no other. Thread-safe.
 */
final class SharedThreads implements Executor {
    /** A worker ends after this many tasks, to yield to other threads. */
    static final int TASKS_PER_WORKER = 32;

    private final Executor threads;
    /** A watch is in it once at most. */
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean workerAskedFor = new AtomicBoolean();

    SharedThreads(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (!askForWorker() && tasks.remove(task)) {
            throw new RejectedExecutionException("the threads are stopping");
        }
    }

    /** Returns false if the executor takes no more work. */
    private boolean askForWorker() {
        if (workerAskedFor.get() || !workerAskedFor.compareAndSet(false, true)) {
            return true;
        }
        try {
            threads.execute(this::work);
            return true;
        } catch (RejectedExecutionException e) {
            workerAskedFor.set(false);
            return false;
        }
    }

    private void work() {
        workerAskedFor.set(false);
        for (int done = 0; done < TASKS_PER_WORKER; done++) {
            Runnable task = tasks.poll();
            if (task == null) {
                return;
            }
            if (!tasks.isEmpty()) {
                askForWorker();
            }
            task.run();
        }
    }
}
