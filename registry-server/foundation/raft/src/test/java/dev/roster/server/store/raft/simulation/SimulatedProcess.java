package dev.roster.server.store.raft.simulation;

import java.time.Duration;

/** The executors and the disk of one run of a program. An executor belongs to the process that created it. */
public final class SimulatedProcess {

    private static final long FAST_SYNC_NANOS = Duration.ofMillis(1).toNanos();

    private final String name;
    private final SimulatedDisk disk = new SimulatedDisk();
    private boolean alive = true;
    private long pausedUntil;
    private long syncNanos = FAST_SYNC_NANOS;
    private long syncs;
    private long blockedUntil = EventLoop.current() == null ? 0 : EventLoop.current().nanoTime();
    private Runnable afterTask = () -> {};

    public SimulatedProcess(String name) {
        this.name = name;
    }

    /** Runs none of its tasks any more, and loses part of what it has not synced, like a power failure. */
    public void kill() {
        halt();
        disk.losePower(EventLoop.current().random());
    }

    /** Ends the process within its running task: the rest of that sends and writes nothing. */
    public void halt() {
        alive = false;
        disk.switchOff();
    }

    public SimulatedDisk disk() {
        return disk;
    }

    public long syncs() {
        return syncs;
    }

    public boolean isAlive() {
        return alive;
    }

    /** Runs none of its tasks for a time, like SIGSTOP. */
    public void pause(Duration time) {
        pausedUntil = EventLoop.current().nanoTime() + time.toNanos();
        // A thread that is asleep does not notice that the pause was cut short.
        blockedUntil = Math.max(blockedUntil, pausedUntil);
    }

    /** Sets how long each sync blocks the thread that calls it. */
    public void syncTakes(Duration time) {
        syncNanos = time.toNanos();
    }

    /** Has an observer called after each task. */
    public void afterEachTask(Runnable observer) {
        afterTask = observer;
    }

    /** Returns the time of its start, or of the end of its last pause or slow sync. That may lie ahead. */
    public long unhinderedSince() {
        return blockedUntil;
    }

    void hinderedUntil(long time) {
        blockedUntil = Math.max(blockedUntil, time);
    }

    long pausedUntil() {
        return pausedUntil;
    }

    /** Returns how long a sync takes that begins at a time. */
    long sync(long at) {
        syncs++;
        if (syncNanos > FAST_SYNC_NANOS) {
            blockedUntil = Math.max(blockedUntil, at + syncNanos);
        }
        return syncNanos;
    }

    void taskDone() {
        if (alive) {
            afterTask.run();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
