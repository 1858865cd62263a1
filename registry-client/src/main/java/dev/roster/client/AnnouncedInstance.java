package dev.roster.client;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The instance that a stream stands for, so that the server notices a crash when the stream closes. If the next stream
 * is not open at once, this reports that the process still runs. Thread-safe.
 */
final class AnnouncedInstance {
    private static final Logger LOG = LoggerFactory.getLogger(AnnouncedInstance.class);

    /** Longer than the first pause before a reconnect, and well within the second that the server waits. */
    private static final Duration REPORT_AFTER = Duration.ofMillis(350);

    private final ScheduledExecutorService scheduler;
    private final AtomicBoolean streaming = new AtomicBoolean();
    private final AtomicBoolean reporting = new AtomicBoolean();
    private volatile @Nullable InstanceKeeper keeper;

    /** What the current stream has announced, or the one that is being opened. */
    private volatile @Nullable String announced;

    AnnouncedInstance(ScheduledExecutorService scheduler) {
        this.scheduler = scheduler;
    }

    /** Announces this instance from the next stream on, unless another one is announced and still kept. */
    synchronized void set(InstanceKeeper next) {
        if (kept() == null) {
            keeper = next;
        }
    }

    private @Nullable InstanceKeeper kept() {
        InstanceKeeper current = keeper;
        return current == null || current.state() == InstanceKeeper.State.CLOSED ? null : current;
    }

    /** Returns whether the stream has to be opened again to announce the instance. */
    boolean isMissing() {
        InstanceKeeper current = kept();
        return current != null && !current.qualifiedName().equals(announced);
    }

    /** Chooses what the next stream announces. */
    void beforeOpening() {
        InstanceKeeper current = kept();
        announced = current == null ? null : current.qualifiedName();
    }

    /** Returns the header for a stream, null for none. */
    @Nullable
    String header() {
        return announced;
    }

    void opened() {
        streaming.set(announced != null);
    }

    void closed() {
        if (streaming.getAndSet(false)) {
            reportSoon();
        }
    }

    /** A slow member or agent may still open the stream, and then finds it closed. */
    void abandoned() {
        if (announced != null) {
            reportSoon();
        }
    }

    private void reportSoon() {
        try {
            Future<?> unused = scheduler.schedule(this::reportUnlessOpen, REPORT_AFTER.toMillis(),
                    TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("The client is closed", e);
        }
    }

    private void reportUnlessOpen() {
        InstanceKeeper current = kept();
        // One at a time: against a member that hangs, reports must not take the thread of the heartbeats.
        if (current != null && !streaming.get() && reporting.compareAndSet(false, true)) {
            try {
                current.reportAlive();
            } catch (RosterException e) {
                LOG.debug("{} could not report that it is reconnecting", current, e);
            } finally {
                reporting.set(false);
            }
        }
    }
}
