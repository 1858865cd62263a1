package dev.roster.spring.discovery;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Reports changes of the service names, which a gateway needs and the stream does not carry. It polls once the application
 * has asked for the names. A change is also reported if another caller, such as a health check, has seen it first.
 */
final class ServiceNamesWatch implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceNamesWatch.class);

    private final ServiceView view;
    private final Duration interval;
    private final ScheduledExecutorService thread;
    private final Consumer<ServiceNames> onChange;
    private long reportedChanges;
    private volatile @Nullable Future<?> task;

    /**
     * Makes a watch that is not started.
     *
     * @param interval from one question to the next; zero never asks
     * @param onChange told the names of all services, by that thread
     */
    ServiceNamesWatch(ServiceView view, Duration interval, ScheduledExecutorService thread,
            Consumer<ServiceNames> onChange) {
        this.view = view;
        this.interval = interval;
        this.thread = thread;
        this.onChange = onChange;
    }

    @Override
    public void start() {
        if (!interval.isZero()) {
            task = thread.scheduleWithFixedDelay(this::look, interval.toMillis(), interval.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void stop() {
        Future<?> running = task;
        task = null;
        if (running != null) {
            running.cancel(false);
        }
    }

    @Override
    public boolean isRunning() {
        return task != null;
    }

    // A listener of the application may throw anything; the schedule must go on.
    private void look() {
        try {
            if (view.lastNames() == null) {
                return;
            }
            view.names();
            ServiceNames now = Objects.requireNonNull(view.lastNames());
            if (now.changes() != reportedChanges) {
                reportedChanges = now.changes();
                onChange.accept(now);
            }
        } catch (RuntimeException e) {
            LOG.warn("A listener failed on a change of the service list", e);
        }
    }
}
