package dev.roster.server.audit.sink;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends audit lines in order on its own thread. While the receiver is down or slow, they wait in a bounded queue.
 * Further ones are dropped and counted, and the count is sent once the receiver accepts lines again.
 */
final class AuditAppender implements AutoCloseable {

    /** Queue limits, in lines and approximate bytes. */
    static final int MAX_WAITING = 10_000;

    static final long MAX_WAITING_BYTES = 8 * 1024 * 1024;

    /** How long shutdown waits for unsent lines. */
    private static final Duration FAREWELL = Duration.ofSeconds(2);

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(AuditAppender.class);

    private final Transport transport;
    private final Duration pause;
    private final LongFunction<AuditLine> omission;
    private final Counter unsent;
    private final Thread thread;
    private final BlockingQueue<AuditLine> waiting = new LinkedBlockingQueue<>(MAX_WAITING);
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicLong omitted = new AtomicLong();
    private final AtomicBoolean full = new AtomicBoolean();
    private final CountDownLatch ending = new CountDownLatch(1);
    private boolean failing;

    /**
     * Starts the thread.
     *
     * @param kind {@code file} or {@code syslog}, as a metric tag
     * @param pause the initial retry delay, doubled after each failure
     * @param omission creates the line that reports how many were dropped
     */
    AuditAppender(String kind, Transport transport, Duration pause, LongFunction<AuditLine> omission,
            ThreadFactory threads,
            MeterRegistry meters) {
        this.transport = transport;
        this.pause = pause;
        this.omission = omission;
        this.unsent = Counter.builder("roster.audit.unsent")
                .description("Audit entries not delivered to the file or receiver")
                .tag("outlet", kind).register(meters);
        this.thread = threads.newThread(this::run);
        this.thread.start();
    }

    /** Queues a line, or drops and counts it if the queue is full. */
    void offer(AuditLine line) {
        if (waitingBytes.get() < MAX_WAITING_BYTES && waiting.offer(line)) {
            waitingBytes.addAndGet(line.json().length());
            return;
        }
        leaveOut();
        if (full.compareAndSet(false, true)) {
            log.warn("{} is not keeping up with the audit log: {} entries are queued, further ones are dropped",
                    transport,
                    waiting.size());
        }
    }

    private void leaveOut() {
        omitted.incrementAndGet();
        unsent.increment();
    }

    private void run() {
        try {
            boolean more = true;
            while (more) {
                AuditLine line = waiting.poll(500, TimeUnit.MILLISECONDS);
                if (line != null) {
                    waitingBytes.addAndGet(-line.json().length());
                    deliver(line);
                }
                more = line != null || ending.getCount() > 0;
            }
        } catch (InterruptedException e) {
            log.debug("{} no longer receives the audit log", transport);
        }
    }

    private void deliver(AuditLine line) throws InterruptedException {
        Duration next = pause;
        while (!attempt(line)) {
            if (ending.getCount() == 0 || ending.await(next.toMillis(), TimeUnit.MILLISECONDS)) {
                // Shutting down: there is time for only one attempt per line.
                leaveOut();
                return;
            }
            next = next.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0 ? next.multipliedBy(2) : LONGEST_PAUSE;
        }
    }

    private boolean attempt(AuditLine line) {
        try {
            long left = omitted.get();
            if (left > 0 && waiting.size() < MAX_WAITING / 2 && waitingBytes.get() < MAX_WAITING_BYTES / 2) {
                transport.send(omission.apply(left));
                omitted.addAndGet(-left);
                full.set(false);
            }
            transport.send(line);
            if (failing) {
                failing = false;
                log.info("{} accepts audit entries again", transport);
            }
            return true;
        } catch (IOException | RuntimeException e) {
            // Unreadable certificates throw a RuntimeException, which must not end the thread either.
            if (!failing) {
                failing = true;
                log.warn("{} does not accept audit entries, retrying: {}", transport, reason(e));
            }
            return false;
        }
    }

    private static String reason(Exception e) {
        return e.getClass().getSimpleName() + (e.getMessage() == null ? "" : ", " + e.getMessage());
    }

    /** Sends the queued lines, as far as time allows, and stops. */
    @Override
    public void close() {
        ending.countDown();
        try {
            if (!thread.join(FAREWELL)) {
                transport.close();
                thread.interrupt();
                thread.join(FAREWELL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        transport.close();
        unsent.increment(waiting.size());
        long left = omitted.get() + waiting.size();
        if (left > 0) {
            log.warn("{} missed {} audit entries; they are still stored in the cluster", transport, left);
        }
    }
}
