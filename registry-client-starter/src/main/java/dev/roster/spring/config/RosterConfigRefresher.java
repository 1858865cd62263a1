package dev.roster.spring.config;

import dev.roster.spring.config.binding.MaskedFailure;
import dev.roster.spring.config.load.ImportedItems;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Refreshes the application when a version is published: {@code @ConfigurationProperties} are bound anew and
 * {@code @RefreshScope} beans are made anew. Begins when the application is ready, on a thread of its own; changes that come
 * while a refresh runs are taken in by the next one. If a refresh fails, the application goes on and the log says why.
 *
 * <p>A rejected rotation is retried with growing pauses: the database may accept the login later, and no version follows.
 */
final class RosterConfigRefresher implements ApplicationListener<ApplicationReadyEvent> {
    private static final Logger LOG = LoggerFactory.getLogger(RosterConfigRefresher.class);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration LONGEST_CATCH_UP = Duration.ofSeconds(30);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private final ImportedItems source;
    private final ContextRefresher refresher;
    private final ConfigurableApplicationContext context;
    private final Executor thread;
    private final AtomicBoolean waiting = new AtomicBoolean();
    private final Function<Duration, Executor> later;
    /** The revision that is being retried, 0 for none. Only the thread of refreshes uses it. */
    private long retried;

    /**
     * Makes a refresher.
     *
     * @param thread runs one refresh after another
     * @param later runs a task on that thread after a pause
     */
    RosterConfigRefresher(ImportedItems source, ContextRefresher refresher, ConfigurableApplicationContext context,
            Executor thread, Function<Duration, Executor> later) {
        this.later = later;
        this.source = source;
        this.refresher = refresher;
        this.context = context;
        this.thread = thread;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void onApplicationEvent(ApplicationReadyEvent event) {
        if (event.getApplicationContext() == context) {
            source.onChange(this::changed);
            changed();
            if (source.imports().stream().anyMatch(item -> item.startNote().isPresent())) {
                awaitCatchUp();
            }
        }
    }

    /** After a start with earlier versions, the application must not become ready with values that were replaced long ago. */
    private void awaitCatchUp() {
        long deadline = System.nanoTime() + LONGEST_CATCH_UP.toNanos();
        try {
            do {
                CompletableFuture.runAsync(() -> {}, thread).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } while (System.nanoTime() < deadline && !(source.pending().isEmpty() && source.outdated().isEmpty()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
            LOG.warn("The application becomes ready before it has refreshed {}", source.outdated(), e);
        }
    }

    private void changed() {
        if (waiting.compareAndSet(false, true)) {
            try {
                thread.execute(() -> {
                    waiting.set(false);
                    refresh();
                    startRetries();
                });
            } catch (RejectedExecutionException e) {
                LOG.debug("Closed: no more refreshes");
            }
        }
    }

    private void startRetries() {
        long blocked = source.blockedRevision();
        if (blocked != 0 && blocked != retried) {
            retry(blocked, FIRST_PAUSE);
        }
        retried = blocked;
    }

    private void retry(long revision, Duration pause) {
        later.apply(pause).execute(() -> {
            if (revision != retried || !context.isActive()) {
                return;
            }
            source.retryRotations();
            refresh();
            startRetries();
            if (revision == retried) {
                retry(revision, Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE)));
            }
        });
    }

    // The edge of the thread: binding, beans and listeners of the application may throw anything.
    private void refresh() {
        List<String> outdated = source.outdated();
        if (outdated.isEmpty()) {
            return;
        }
        try {
            ConfigRefresh own = context.getBeanProvider(ConfigRefresh.class).getIfUnique();
            Set<String> keys = own == null ? refreshByApplication() : own.ofItems();
            LOG.info("Refreshed with configuration {}: {}", outdated, keys.isEmpty() ? "nothing changed" : keys);
        } catch (RuntimeException | Error thrown) {
            // An application's own refresher has masked nothing.
            Throwable e = thrown.getCause() instanceof MaskedFailure
                    ? thrown
                    : MaskedFailure.of(thrown, context.getEnvironment());
            if (!context.isActive()) {
                LOG.debug("Closed during a refresh", e);
                return;
            }
            LOG.error("Configuration {} was not applied; the application keeps its previous configuration: {}",
                    outdated, e.getMessage(), e);
        }
        // An item that does not parse ends a refresh before the following ones are loaded.
        if (!source.outdated().equals(outdated)) {
            changed();
        }
    }

    private Set<String> refreshByApplication() {
        Set<String> keys = refresher.refresh();
        // An application's own refresher need not publish an event.
        context.getBeanProvider(RefreshAcceptance.class).ifUnique(RefreshAcceptance::refreshed);
        return keys;
    }
}
