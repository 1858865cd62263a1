package dev.roster.server.store.raft.simulation;

import java.time.Duration;

/** The executors and the disk of one run of a program. An executor belongs to the process that created it. */
public final class SimulatedProcess {

    private final String name;
    private boolean alive = true;
    private long pausedUntil;
    private long syncNanos = Duration.ofMillis(1).toNanos();
    private Runnable afterTask = () -> {};

    public SimulatedProcess(String name) {
        this.name = name;
    }

    /** Runs none of its tasks any more, like SIGKILL. */
    public void kill() {
        alive = false;
    }

    public boolean isAlive() {
        return alive;
    }

    /** Runs none of its tasks for a time, like SIGSTOP. */
    public void pause(Duration time) {
        pausedUntil = EventLoop.current().nanoTime() + time.toNanos();
    }

    /** Sets how long each sync blocks the thread that calls it. */
    public void syncTakes(Duration time) {
        syncNanos = time.toNanos();
    }

    /** Has an observer called after each task. */
    public void afterEachTask(Runnable observer) {
        afterTask = observer;
    }

    long pausedUntil() {
        return pausedUntil;
    }

    long syncNanos() {
        return syncNanos;
    }

    void taskDone() {
        afterTask.run();
    }

    @Override
    public String toString() {
        return name;
    }
}
