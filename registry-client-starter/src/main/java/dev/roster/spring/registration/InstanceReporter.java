package dev.roster.spring.registration;

import dev.roster.api.registry.ComponentHealth;
import dev.roster.api.registry.HealthTree;
import dev.roster.api.registry.InstanceReportRequest;
import dev.roster.client.RosterRejectedException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.context.SmartLifecycle;

/**
 * Sends the report of the application's instance from a thread of its own: after each registration or unhealthy
 * record, after a change, and once a minute in case the server has lost it. Reasons often contain times or counters, so
 * a change of a reason alone waits for that minute.
 */
final class InstanceReporter implements SmartLifecycle {
    static final Duration REPEAT = Duration.ofMinutes(1);
    static final Duration RETRY = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(InstanceReporter.class);

    private final Supplier<InstanceReportRequest> reports;
    private final Supplier<@Nullable Object> listing;
    private final Consumer<InstanceReportRequest> server;
    private final ScheduledExecutorService thread;
    private final LongSupplier nanoTime;
    private @Nullable Sent sent;
    private long dueAt;
    private boolean failed;
    private boolean logged;
    private volatile @Nullable Future<?> task;

    private record Sent(Object listing, InstanceReportRequest withoutReasons) {}

    /**
     * Creates a reporter that is not started.
     *
     * @param listing another object for each registration or unhealthy record; null while the server has neither
     */
    InstanceReporter(Supplier<InstanceReportRequest> reports, Supplier<@Nullable Object> listing,
            Consumer<InstanceReportRequest> server, ScheduledExecutorService thread, LongSupplier nanoTime) {
        this.reports = reports;
        this.listing = listing;
        this.server = server;
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.dueAt = nanoTime.getAsLong();
    }

    @Override
    public void start() {
        task = thread.scheduleWithFixedDelay(this::sendIfDue, POLL.toMillis(), POLL.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void stop() {
        Future<?> running = task;
        task = null;
        if (running != null) {
            running.cancel(true);
        }
    }

    @Override
    public boolean isRunning() {
        return task != null;
    }

    void sendIfDue() {
        Object current = listing.get();
        if (current == null) {
            sent = null;
            return;
        }
        boolean due = nanoTime.getAsLong() - dueAt >= 0;
        if (failed && !due) {
            return;
        }
        try {
            InstanceReportRequest report = reports.get();
            Sent next = new Sent(current, withoutReasons(report));
            if (due || !next.equals(sent)) {
                server.accept(report);
                sent = next;
                sendAgainIn(REPEAT, false);
            }
        } catch (RosterRejectedException e) {
            // A registration that is being replaced is soon back.
            boolean passing = e.is("instance-not-found");
            LOG.atLevel(passing || logged ? Level.DEBUG : Level.INFO).log(
                    "Roster does not accept instance reports, so its console shows no health tree: {}", e.getMessage());
            logged |= !passing;
            sendAgainIn(passing ? RETRY : REPEAT, true);
        } catch (RuntimeException e) {
            LOG.debug("The instance report was not sent", e);
            sendAgainIn(RETRY, true);
        }
    }

    private void sendAgainIn(Duration delay, boolean afterFailure) {
        dueAt = nanoTime.getAsLong() + delay.toNanos();
        failed = afterFailure;
    }

    private static InstanceReportRequest withoutReasons(InstanceReportRequest report) {
        HealthTree tree = report.health();
        return tree == null
                ? report
                : new InstanceReportRequest(new HealthTree(tree.status(), tree.group(), tree.components().stream()
                        .map(one -> new ComponentHealth(one.path(), one.status(), null, one.ignored())).toList(),
                        tree.omitted()), report.lookups(), report.imports());
    }
}
