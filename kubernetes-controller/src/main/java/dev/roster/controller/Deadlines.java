package dev.roster.controller;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.BiFunction;

/**
 * Interrupts work that takes too long. The timeouts of the Kubernetes client end with a response's headers, so a connection
 * that goes silent after them would block its thread for ever.
 */
final class Deadlines {
    static final Duration USUAL = Duration.ofSeconds(30);
    private static final Duration LONGEST = Duration.ofMinutes(8);

    private final BiFunction<Duration, Runnable, Future<?>> timer;
    private final Map<String, Duration> extended = new ConcurrentHashMap<>();

    Deadlines(BiFunction<Duration, Runnable, Future<?>> timer) {
        this.timer = timer;
    }

    /** Runs a task on this thread. After an interruption the subject gets twice the time, in case it is only slow. */
    void run(String subject, Runnable task) {
        Duration limit = extended.getOrDefault(subject, USUAL);
        extended.remove(subject);
        run(limit, task, () -> extended.put(subject, limit.compareTo(LONGEST) < 0 ? limit.multipliedBy(2) : limit));
    }

    /** Runs a task that always ends within {@link #USUAL} unless its connection is silent. */
    void runStrictly(Runnable task) {
        run(USUAL, task, () -> {});
    }

    private void run(Duration limit, Runnable task, Runnable whenOverdue) {
        Alarm alarm = new Alarm();
        Future<?> scheduled = timer.apply(limit, alarm::ring);
        try {
            task.run();
        } catch (RuntimeException e) {
            if (alarm.stop()) {
                whenOverdue.run();
                throw new SyncException("no complete response within " + limit.toSeconds() + " s");
            }
            throw e;
        } finally {
            scheduled.cancel(false);
            alarm.stop();
        }
    }

    private static final class Alarm {
        private final Thread worker = Thread.currentThread();
        private boolean stopped;
        private boolean rang;

        synchronized void ring() {
            if (!stopped) {
                rang = true;
                worker.interrupt();
            }
        }

        /** Returns whether it has rung, and clears that interrupt. */
        synchronized boolean stop() {
            stopped = true;
            if (rang) {
                var _ = Thread.interrupted();
            }
            return rang;
        }
    }
}
