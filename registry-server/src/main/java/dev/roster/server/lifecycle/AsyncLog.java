package dev.roster.server.lifecycle;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;

/**
 * Puts a bounded queue in front of each appender, so that an output that nobody reads, or a disk that hangs, blocks neither a
 * request nor the engine. Lines that do not fit are dropped and counted. Until the server has started, lines are written at
 * once, so that a failed start loses none. It changes the JVM's logging, so it is not for an embedded server.
 */
public final class AsyncLog implements ApplicationListener<ApplicationEvent> {

    /** Lines below the level of a warning may fill four fifths of it. */
    static final int QUEUED_LINES = 8192;

    private static final List<Queue> queues = new CopyOnWriteArrayList<>();

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        if (event instanceof ApplicationPreparedEvent && queues.isEmpty()
                && LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
            queues.addAll(install(logback));
        } else if (event instanceof ApplicationStartedEvent) {
            queues.forEach(Queue::begin);
        }
    }

    /** Returns how many lines were dropped since the start. */
    public static long dropped() {
        return queues.stream().mapToLong(Queue::dropped).sum();
    }

    /** Writes the queued lines, for a second at most in each queue. Later lines are lost. */
    static synchronized void flushAndStop() {
        queues.forEach(Queue::stop);
    }

    static List<Queue> install(LoggerContext logback) {
        Map<Appender<ILoggingEvent>, Queue> installed = new HashMap<>();
        for (Logger logger : logback.getLoggerList()) {
            List<Appender<ILoggingEvent>> appenders = new ArrayList<>();
            logger.iteratorForAppenders().forEachRemaining(appenders::add);
            for (Appender<ILoggingEvent> appender : appenders) {
                logger.addAppender(installed.computeIfAbsent(appender, output -> new Queue(logback, output)));
                logger.detachAppender(appender);
            }
        }
        return List.copyOf(installed.values());
    }

    static final class Queue extends AsyncAppender {
        private final LoggerContext logback;
        private final Appender<ILoggingEvent> output;
        private final AtomicLong dropped = new AtomicLong();
        private final AtomicLong reported = new AtomicLong();
        private volatile boolean queuing;

        private Queue(LoggerContext logback, Appender<ILoggingEvent> output) {
            this.logback = logback;
            this.output = output;
            setContext(logback);
            setName("queue-" + output.getName());
            setQueueSize(QUEUED_LINES);
            // Logback would drop lines without counting them.
            setDiscardingThreshold(0);
            setNeverBlock(true);
            addAppender(output);
            start();
        }

        void begin() {
            queuing = true;
        }

        long dropped() {
            return dropped.get();
        }

        @Override
        protected void append(ILoggingEvent line) {
            if (!queuing) {
                output.doAppend(line);
            } else if (getRemainingCapacity() <= (line.getLevel().isGreaterOrEqual(Level.WARN)
                    ? 0
                    : QUEUED_LINES / 5)) {
                dropped.incrementAndGet();
            } else {
                reportDropped();
                super.append(line);
            }
        }

        /** Waits until the queue has drained, so that a log that is only slow does not get a report for each line. */
        private void reportDropped() {
            long before = reported.get();
            long now = dropped.get();
            if (now > before && getRemainingCapacity() > QUEUED_LINES / 2 && reported.compareAndSet(before, now)) {
                super.append(new LoggingEvent(Logger.FQCN, logback.getLogger(AsyncLog.class), Level.WARN,
                        "Dropped {} lines of the log, because its output was blocked or too slow", null,
                        new Object[]{now - before}));
            }
        }

        /** Logback would print its warning about a queue that did not drain to the output that is blocked. */
        @Override
        public void addWarn(String message) {}
    }
}
