package dev.roster.spring.registration;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.catalina.Context;
import org.apache.catalina.Lifecycle;
import org.apache.catalina.LifecycleListener;
import org.apache.catalina.LifecycleState;
import org.apache.catalina.Service;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.core.StandardWrapper;
import org.apache.catalina.mapper.MapperListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * Starts and stops the registration of a WAR by Tomcat's lifecycle, since Spring's does not match the time in which it is
 * reachable. Tomcat starts the Spring context before it routes requests to it, and closes it after it has paused its
 * connectors, removed the route and destroyed the servlets.
 */
final class TomcatLifecycle implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TomcatLifecycle.class);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Context context;
    private final Service service;
    private final RosterAutoServiceRegistration registration;
    private final @Nullable HealthDrivenStatus health;
    private final Duration requestTimeout;
    private final @Nullable ClassLoader application = Thread.currentThread().getContextClassLoader();
    private final List<Runnable> removals = new CopyOnWriteArrayList<>();
    private boolean started;

    /**
     * Listens to Tomcat, which must not have finished starting the application.
     *
     * @param health null if the registration does not depend on it
     * @param requestTimeout how long open requests may take after the drain
     */
    TomcatLifecycle(TomcatContainer tomcat, RosterAutoServiceRegistration registration,
            @Nullable HealthDrivenStatus health, Duration requestTimeout) {
        this.context = tomcat.context();
        this.service = tomcat.service();
        this.registration = registration;
        this.health = health;
        this.requestTimeout = requestTimeout;
        on(context, Lifecycle.AFTER_START_EVENT, this::startIfReachable);
        on(service, Lifecycle.AFTER_START_EVENT, this::startIfReachable);
        // After a failed start, Tomcat may leave the Spring context open.
        on(context, Lifecycle.AFTER_STOP_EVENT, this::close);
    }

    /** The service starts last when Tomcat starts, and the context when it is deployed into a running Tomcat. */
    private synchronized void startIfReachable() {
        if (started || context.getState() != LifecycleState.STARTED || service.getState() != LifecycleState.STARTED) {
            return;
        }
        started = true;
        // All applications leave before the first one waits, so that their drain delays overlap.
        on(service.getServer(), Lifecycle.BEFORE_STOP_EVENT, registration::leave);
        on(service, Lifecycle.BEFORE_STOP_EVENT, registration::stop);
        on(context, Lifecycle.BEFORE_STOP_EVENT, registration::stop);
        moveMapperLast();
        on(context, Lifecycle.BEFORE_STOP_EVENT, this::awaitOpenRequests);
        registration.start();
        if (health != null) {
            health.checkSoon();
        }
    }

    /** Tomcat's mapper removes the route on the same event as the drain, and listeners are called in the order of addition. */
    private void moveMapperLast() {
        for (LifecycleListener listener : context.findLifecycleListeners()) {
            if (listener instanceof MapperListener) {
                context.addLifecycleListener(listener);
                context.removeLifecycleListener(listener);
            }
        }
    }

    /** Does what Spring Boot's graceful shutdown does for an embedded Tomcat. Tomcat itself waits for two seconds. */
    private void awaitOpenRequests() {
        long start = System.nanoTime();
        while (hasOpenRequests() && System.nanoTime() - start < requestTimeout.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            Pause.sleeping().await(POLL);
        }
    }

    private boolean hasOpenRequests() {
        return (context instanceof StandardContext standard && standard.getInProgressAsyncCount() > 0)
                || Arrays.stream(context.findChildren())
                        .anyMatch(child -> child instanceof StandardWrapper servlet && servlet.getCountAllocated() > 0);
    }

    private void on(Lifecycle source, String type, Runnable action) {
        LifecycleListener listener = event -> {
            if (type.equals(event.getType())) {
                runInApplication(action);
            }
        };
        source.addLifecycleListener(listener);
        removals.add(() -> source.removeLifecycleListener(listener));
    }

    // A listener of the application may throw anything, which would fail Tomcat with all its applications.
    private void runInApplication(Runnable action) {
        ClassLoader before = ClassUtils.overrideThreadContextClassLoader(application);
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.error("The registration of the application failed to start or stop", e);
        } finally {
            ClassUtils.overrideThreadContextClassLoader(before);
        }
    }

    /** Tomcat's objects outlive the application, and a listener would keep its classes in memory. */
    @Override
    public void close() {
        removals.forEach(Runnable::run);
        removals.clear();
    }
}
