package dev.roster.server.store.raft.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The clock, the random numbers and the order of all tasks of a simulation. Time passes only while the test calls {@link #run} or
 * {@link #runUntil}.
 *
 * <p>A task runs to its end without interruption, so races within a task are not found. A sync delays what the task sends or
 * schedules after it, and the next task of its executor.
 */
public final class EventLoop {

    private static final long SOON_NANOS = 1_000_000;

    /** The first one serves static initializers that run before any simulation. */
    private static EventLoop current = new EventLoop(0);

    private final Random random;

    /** Apart from the thousands of timeouts in {@link #later}, which would make the queue slow. */
    private final PriorityQueue<Event> soon = new PriorityQueue<>();
    private final PriorityQueue<Event> later = new PriorityQueue<>();
    private final List<String> trace = new ArrayList<>();
    private long now;
    private long sequence;
    private long blocked;
    private boolean inEvent;
    private final SimulatedProcess test = new SimulatedProcess("test");
    private SimulatedProcess process = test;
    private Thread thread = Thread.currentThread();
    private Throwable uncaught;

    private record Event(long time, long sequence, Runnable action) implements Comparable<Event> {

        @Override
        public int compareTo(Event other) {
            return time != other.time ? Long.compare(time, other.time) : Long.compare(sequence, other.sequence);
        }
    }

    private EventLoop(long seed) {
        // The first numbers of a Random are alike for seeds that are close.
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** Begins a simulation, and ends the one before. */
    public static EventLoop begin(long seed) {
        current = new EventLoop(seed);
        return current;
    }

    static EventLoop current() {
        return current;
    }

    public long nanoTime() {
        return now;
    }

    public Random random() {
        return random;
    }

    /** Schedules an action that belongs to no process. */
    public void after(Duration delay, Runnable action) {
        after(delay.toNanos(), action);
    }

    void after(long nanos, Runnable action) {
        (nanos < SOON_NANOS ? soon : later).add(new Event(now + blocked + nanos, sequence++, action));
    }

    /** Runs an action at once, or when the syncs of the running task are over. */
    void afterSyncs(Runnable action) {
        if (blocked == 0) {
            action.run();
        } else {
            after(0, action);
        }
    }

    /** Returns the earliest time at which what the running task does now has an effect. */
    long effectTime() {
        return now + blocked;
    }

    public void run(Duration time) {
        runUntil(() -> false, time);
    }

    /** Lets time pass until a condition holds; returns whether it did within the limit. */
    public boolean runUntil(BooleanSupplier condition, Duration limit) {
        long end = now + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (inEvent) {
                throw new AssertionError("a task of " + process + " blocks its thread");
            }
            PriorityQueue<Event> events = later.isEmpty()
                    || (!soon.isEmpty() && soon.peek().compareTo(later.peek()) < 0)
                            ? soon
                            : later;
            if (events.isEmpty() || events.peek().time() > end) {
                now = end;
                return false;
            }
            Event event = events.poll();
            now = event.time();
            inEvent = true;
            try {
                event.action().run();
            } finally {
                inEvent = false;
                blocked = 0;
            }
            if (uncaught != null) {
                throw new AssertionError("a task failed: " + uncaught, uncaught);
            }
        }
        return true;
    }

    /** Runs code as a part of a process, which owns the executors that it creates. */
    public <T> T in(SimulatedProcess owner, Supplier<T> code) {
        return in(owner, thread, code);
    }

    <T> T in(SimulatedProcess owner, Thread as, Supplier<T> code) {
        SimulatedProcess outerProcess = process;
        Thread outerThread = thread;
        process = owner;
        thread = as;
        try {
            return code.get();
        } finally {
            process = outerProcess;
            thread = outerThread;
        }
    }

    /** Runs checks as the test, also while a process that waits runs the loop: its disk may be failing. */
    void asTest(Runnable checks) {
        var _ = in(test, () -> {
            checks.run();
            return true;
        });
    }

    SimulatedProcess process() {
        return process;
    }

    Thread thread() {
        return thread;
    }

    void sync() {
        if (inEvent) {
            blocked += process.sync(effectTime());
        }
    }

    /** Blocks the running task, like a slow sync. */
    void block(Duration time) {
        if (inEvent && time.isPositive()) {
            blocked += time.toNanos();
            process.hinderedUntil(effectTime());
        }
    }

    void uncaught(Throwable error) {
        if (uncaught == null && process.isAlive()) {
            uncaught = error;
        }
    }

    /** Adds a line to the trace. */
    public void trace(String line) {
        trace.add(now / 1_000_000 + " ms " + process + " " + line);
    }

    /** Returns what the test and all processes have logged. */
    public List<String> trace() {
        return trace;
    }
}
