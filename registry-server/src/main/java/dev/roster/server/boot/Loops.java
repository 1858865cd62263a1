package dev.roster.server.boot;

import dev.roster.server.security.AuditContext;
import dev.roster.server.store.StoreException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Does things again and again, each on a virtual thread. Unlike a {@link Ticker} it interrupts them when the server stops, so they may wait
 * for another machine.
 */
final class Loops implements SmartLifecycle {
    private static final Logger log = LoggerFactory.getLogger(Loops.class);

    private final Duration pause;
    private final Map<String, Round> rounds = new LinkedHashMap<>();
    private volatile List<Thread> threads = List.of();

    /** What is done each time. */
    @FunctionalInterface
    interface Round {
        /** Tells whether the next time is to follow at once. */
        boolean run() throws InterruptedException;
    }

    Loops(Duration pause) {
        this.pause = pause;
    }

    /** To be called before the start. */
    void add(String name, Round round) {
        rounds.put(name, round);
    }

    @Override
    public void start() {
        threads = rounds.entrySet().stream()
                .map(round -> Thread.ofVirtual().name(round.getKey())
                        .start(() -> loop(round.getKey(), round.getValue())))
                .toList();
    }

    private void loop(String name, Round round) {
        AuditContext.beginWithoutEntry();
        boolean failing = false;
        try {
            while (!Thread.currentThread().isInterrupted()) {
                boolean atOnce = false;
                try {
                    atOnce = round.run();
                    failing = false;
                } catch (StoreException e) {
                    log.debug("{} is tried again when the store takes it", name, e);
                } catch (RuntimeException e) {
                    // The edge of the thread: whatever it is, the next time must come.
                    if (!failing) {
                        log.error("{} has failed and is tried again", name, e);
                    }
                    failing = true;
                }
                if (!atOnce) {
                    Thread.sleep(pause);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void stop() {
        threads.forEach(Thread::interrupt);
        threads = List.of();
    }

    @Override
    public boolean isRunning() {
        return !threads.isEmpty();
    }
}
