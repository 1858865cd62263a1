package dev.roster.spring.registration;

import dev.roster.api.registry.FailingIndicator;
import dev.roster.api.registry.HealthTree;
import dev.roster.spring.client.SpringTests;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import dev.roster.spring.health.ApplicationHealth.Answer;
import dev.roster.spring.health.ApplicationHealth.Result;
import dev.roster.spring.health.ApplicationHealth.State;
import dev.roster.spring.health.ApplicationHealthChangedEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Lets the registration follow the application's health. The application joins with its first good answer; it is taken out when it
 * says that it is not ready, or with some bad answers one after another, and put back with the next good one. While
 * it is out because of bad answers, also from its start, it is listed as unhealthy. Asks at an interval
 * and whenever the readiness changes, always on the same thread.
 */
final class HealthDrivenStatus implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {
    private static final Logger LOG = LoggerFactory.getLogger(HealthDrivenStatus.class);

    private final Supplier<Result> health;
    private final HealthReasons reasons;
    private final RosterServiceRegistry registry;
    private final RosterRegistration registration;
    private final RosterDiscoveryProperties.Health settings;
    private final ScheduledExecutorService thread;
    private final ApplicationEventPublisher events;
    private State last = State.NOT_READY;
    private int badAnswers;
    private final Level routine = SpringTests.routineLevel();
    private boolean serving;
    private volatile @Nullable HealthTree tree;
    private volatile @Nullable Future<?> task;

    /**
     * Makes a watch that is not started.
     *
     * @param thread one thread, which may be blocked for as long as the application's health takes
     */
    HealthDrivenStatus(Supplier<Result> health, HealthReasons reasons, RosterServiceRegistry registry,
            RosterRegistration registration, RosterDiscoveryProperties.Health settings, ScheduledExecutorService thread,
            ApplicationEventPublisher events) {
        this.events = events;
        this.health = health;
        this.reasons = reasons;
        this.registry = registry;
        this.registration = registration;
        this.settings = settings;
        this.thread = thread;
    }

    @Override
    public void start() {
        Duration interval = settings.interval();
        task = thread.scheduleWithFixedDelay(this::look, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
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

    @Override
    public int getPhase() {
        return RosterAutoServiceRegistration.PHASE;
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        checkSoon();
    }

    /** Checks the health without waiting for the interval. */
    void checkSoon() {
        if (!isRunning()) {
            return;
        }
        try {
            thread.execute(this::look);
        } catch (RejectedExecutionException e) {
            LOG.debug("Closed: the health no longer matters");
        }
    }

    /** Returns the components of the last health check, as they may be reported; null if they are not known. */
    @Nullable
    HealthTree tree() {
        return tree;
    }

    private void look() {
        Result result = check();
        if (!isRunning()) {
            return;
        }
        Answer answer = result.answer();
        HealthTree found = result.tree();
        tree = found == null ? null : reasons.filter(found);
        // First, since leaving waits for callers.
        publishChange(answer.state());
        if (answer.state() == State.SERVING) {
            badAnswers = 0;
            if (!serving && isRegistrable()) {
                LOG.atLevel(routine).log("{} is ready to serve", registration);
            }
            serving = true;
        } else {
            badAnswers++;
            boolean enough = answer.state() == State.NOT_READY || badAnswers >= settings.failures();
            if (serving && enough && isRegistrable()) {
                LOG.atLevel(answer.state() == State.NOT_READY ? routine : Level.WARN).log(
                        "{} is taken out of service: {}{}", registration, answer.reason(),
                        answer.state() == State.NOT_READY
                                ? ""
                                : ". Callers get it only while no other instance is healthy");
            }
            serving = serving && !enough;
        }
        if (!serving && answer.state() == State.ILL) {
            registry.reportUnhealthy(registration, reasons.filter(answer.failing().isEmpty()
                    ? List.of(new FailingIndicator("health", answer.reason()))
                    : answer.failing()));
        } else {
            registry.reportHealth(registration, serving);
        }
    }

    /** A worker has no port and is not registered. Its health is still checked, for the reports on its configuration. */
    private boolean isRegistrable() {
        return registration.getPort() > 0;
    }

    // A listener of the application may throw anything; the schedule must go on.
    private void publishChange(State state) {
        if (state == last) {
            return;
        }
        last = state;
        try {
            events.publishEvent(new ApplicationHealthChangedEvent(this, state));
        } catch (RuntimeException e) {
            LOG.warn("A listener failed on a change of the application's health", e);
        }
    }

    // An indicator of the application may throw anything; the schedule must go on.
    private Result check() {
        try {
            return health.get();
        } catch (RuntimeException e) {
            LOG.debug("The health cannot be determined", e);
            return new Result(new Answer(State.ILL, "its health cannot be determined: " + e), null);
        }
    }
}
