package dev.roster.server.cpu;

import dev.roster.server.cpu.FairCpuExecutor.HeavyThread;
import dev.roster.server.cpu.FairCpuExecutor.Share;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** A task of the executor, from queuing to completion. */
final class CpuTask<T extends @Nullable Object> extends FutureTask<T> {

    /** Released when the paused task may compute again. */
    final Semaphore mayGoOn = new Semaphore(0);

    /** Its caller's share; set once, before the task is published to another thread. */
    @Nullable
    Share share;

    private final FairCpuExecutor work;

    CpuTask(FairCpuExecutor work, Callable<T> callable) {
        super(callable);
        this.work = work;
    }

    Share share() {
        return Objects.requireNonNull(share);
    }

    @Override
    public void run() {
        HeavyThread thread = (HeavyThread) Thread.currentThread();
        thread.task = this;
        try {
            super.run();
        } finally {
            thread.task = null;
            work.end(this);
        }
    }

    void pause() {
        work.pause(this);
    }

    void resume() {
        work.resume(this);
    }
}
