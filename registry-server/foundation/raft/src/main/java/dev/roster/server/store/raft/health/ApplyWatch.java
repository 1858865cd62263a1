package dev.roster.server.store.raft.health;

import dev.roster.server.store.raft.snapshot.StoreService;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a stuck state machine: entries that are committed but not applied. Such a member would serve stale state as
 * current, and only clients that wait for writes would notice.
 *
 * <p>{@link #isStuck} is thread-safe; {@link #look} is called by one thread.
 */
public final class ApplyWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ApplyWatch.class);

    /** Far longer than the slowest command: restoring a million keys takes a few seconds. */
    static final Duration STUCK_AFTER = Duration.ofSeconds(30);

    private final LongSupplier committed;
    private final LongSupplier applied;
    private final LongSupplier nanoTime;
    private final Supplier<Map<Thread, StackTraceElement[]>> threads;
    private long lastApplied;
    private long movedAt;
    private volatile boolean stuck;

    /**
     * Creates the watchdog.
     *
     * @param committed index of the last entry that is committed
     * @param applied index of the last entry that is applied
     * @param threads stack traces of all threads
     */
    public ApplyWatch(LongSupplier committed, LongSupplier applied, LongSupplier nanoTime,
            Supplier<Map<Thread, StackTraceElement[]>> threads, MeterRegistry meters) {
        this.committed = committed;
        this.applied = applied;
        this.nanoTime = nanoTime;
        this.threads = threads;
        this.movedAt = nanoTime.getAsLong();
        Gauge.builder("roster.store.apply.stuck", this, watch -> watch.stuck ? 1 : 0)
                .description("1 while this member has stopped applying committed entries")
                .register(meters);
    }

    /** Checks progress. Call a few times a second. */
    public void look() {
        long now = nanoTime.getAsLong();
        long index = applied.getAsLong();
        if (index != lastApplied || committed.getAsLong() <= index) {
            lastApplied = index;
            movedAt = now;
            if (stuck) {
                stuck = false;
                LOG.info("Entries are applied again, the last one is {}", index);
            }
        } else if (!stuck && now - movedAt >= STUCK_AFTER.toNanos()) {
            stuck = true;
            LOG.error("""
                    Entry {} has not been applied for {} s although it is committed. This member is not ready until it is. \
                    Restart it if that goes on, and report this:{}""", index + 1, STUCK_AFTER.toSeconds(), applying());
        }
    }

    /** Tells whether nothing has been applied for long although there is something to apply. */
    public boolean isStuck() {
        return stuck;
    }

    private String applying() {
        return threads.get().entrySet().stream()
                .filter(thread -> Arrays.stream(thread.getValue())
                        .anyMatch(frame -> frame.getClassName().equals(StoreService.class.getName())))
                .map(thread -> "\n" + thread.getKey().getName() + Arrays.stream(thread.getValue())
                        .map(frame -> "\n    at " + frame).collect(Collectors.joining()))
                .collect(Collectors.joining());
    }
}
