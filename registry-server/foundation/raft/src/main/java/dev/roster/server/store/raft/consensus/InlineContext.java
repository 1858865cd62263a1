package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.PrivateField;
import io.atomix.protocols.raft.impl.RaftServiceManager;
import io.atomix.utils.concurrent.AbstractThreadContext;
import io.atomix.utils.concurrent.Scheduled;
import io.atomix.utils.concurrent.ThreadContext;
import java.time.Duration;

/**
 * Runs tasks on the thread of another context, at once if they come from that thread. Atomix queues the reading of all
 * committed entries first; applying them behind that would hold the whole log in memory at a restart.
 */
public final class InlineContext extends AbstractThreadContext {
    private static final PrivateField APPLY_THREAD = new PrivateField(RaftServiceManager.class, "stateContext");

    private final ThreadContext thread;

    private InlineContext(ThreadContext thread) {
        this.thread = thread;
    }

    /** Saves two thread hand-overs per entry. Only for a standalone member: a slow command would delay heartbeats. */
    public static void applyOnRaftThread(DurableRaftContext raft) {
        APPLY_THREAD.set(raft.getServiceManager(), new InlineContext(raft.getThreadContext()));
    }

    @Override
    public void execute(Runnable task) {
        if (thread.isCurrentContext()) {
            task.run();
        } else {
            thread.execute(task);
        }
    }

    @Override
    public Scheduled schedule(Duration delay, Runnable task) {
        return thread.schedule(delay, task);
    }

    @Override
    public Scheduled schedule(Duration delay, Duration interval, Runnable task) {
        return thread.schedule(delay, interval, task);
    }

    /** The owner of the thread closes it. */
    @Override
    public void close() {}
}
