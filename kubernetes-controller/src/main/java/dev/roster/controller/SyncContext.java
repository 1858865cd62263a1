package dev.roster.controller;

import dev.roster.client.Consistency;
import dev.roster.client.RosterClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The clients, caches and threads for one Roster namespace during one term as leader. Closing it stops all its work. */
final class SyncContext implements AutoCloseable {
    /** How often Roster is asked for what it has no stream for. */
    static final Duration POLL = Duration.ofSeconds(5);
    private static final Duration NEXT_WATCH = Duration.ofMillis(50);
    private static final Duration WATCH_RETRY = Duration.ofSeconds(2);

    private final Clients clients;
    private final RosterClient roster;
    private final Ownership ownership;
    private final Problems problems;
    private final Deadlines deadlines;
    private final Semaphore transfers;
    private final ItemVersions items;
    private final ExecutorService executor;
    private final List<ResourceCache<?>> caches = new ArrayList<>();
    private final List<RosterWatches> watches = new ArrayList<>();

    /** @param transfers limits the items whose content is in memory, in all namespaces together */
    SyncContext(Clients clients, String rosterNamespace, Ownership ownership, Problems problems, Deadlines deadlines,
            Semaphore transfers, ThreadFactory threads) {
        this.clients = clients;
        this.roster = clients.roster().inNamespace(rosterNamespace).withConsistency(Consistency.LINEARIZABLE);
        this.ownership = ownership;
        this.problems = problems;
        this.deadlines = deadlines;
        this.transfers = transfers;
        this.items = new ItemVersions(roster.configs()::list);
        this.executor = Executors.newThreadPerTaskExecutor(threads);
    }

    KubernetesClient kubernetes() {
        return clients.kubernetes();
    }

    RosterClient roster() {
        return roster;
    }

    Ownership ownership() {
        return ownership;
    }

    Problems problems() {
        return problems;
    }

    ItemVersions items() {
        return items;
    }

    <T extends HasMetadata> ResourceCache<T> cache(Class<T> type, String namespace, String selector,
            UnaryOperator<T> trim) {
        var cache = new ResourceCache<>(type, namespace,
                new ResourceFeed(clients::streamFromKubernetes, type, namespace, selector), trim, problems);
        caches.add(cache);
        return cache;
    }

    WorkQueue queue(String subject, Consumer<String> reconciler) {
        return unlimitedQueue(subject, key -> deadlines.run(subject + key, () -> reconciler.accept(key)));
    }

    /** Creates a queue whose reconciler reads the content of items. */
    WorkQueue contentQueue(String subject, Consumer<String> reconciler) {
        return unlimitedQueue(subject, key -> {
            try {
                transfers.acquire();
            } catch (InterruptedException _) {
                // The term is over.
                Thread.currentThread().interrupt();
                return;
            }
            try {
                deadlines.run(subject + key, () -> reconciler.accept(key));
            } finally {
                transfers.release();
            }
        });
    }

    private WorkQueue unlimitedQueue(String subject, Consumer<String> reconciler) {
        return new WorkQueue(subject, reconciler, problems, task -> after(Duration.ZERO, task), this::after);
    }

    /** Creates watches for a queue. Its reconciler adds a name after a successful read, so denied names stay out. */
    RosterWatches watches(String subject, WorkQueue queue, RosterWatches.Starter starter) {
        var created = new RosterWatches(() -> clients.openRoster(roster.namespace()), starter);
        watches.add(created);
        every(POLL, subject, () -> {
            created.removeRejected().forEach(queue::recheck);
            created.requireConnected();
        });
        return created;
    }

    /** Deletes an object, unless it has changed or been replaced since it was read. */
    void delete(HasMetadata object) {
        kubernetes().resource(object).lockResourceVersion(object.getMetadata().getResourceVersion()).delete();
    }

    /** Runs a task now and then periodically. After a failure it waits for {@link #POLL}. */
    void every(Duration period, String subject, Runnable task) {
        after(Duration.ZERO, () -> {
            problems.attempt(subject, () -> deadlines.run(subject, task));
            after(problems.since(subject).isPresent() ? POLL : period, () -> every(period, subject, task));
        });
    }

    private void after(Duration delay, Runnable task) {
        try {
            executor.execute(() -> {
                try {
                    Thread.sleep(delay);
                    task.run();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        } catch (RejectedExecutionException _) {
            // The term is over, and the next leader checks everything.
        }
    }

    void start() {
        caches.forEach(cache -> keepCurrent(cache, Duration.ZERO));
        every(ItemVersions.POLL, "List of items in " + roster.namespace(), items::poll);
    }

    private void keepCurrent(ResourceCache<?> cache, Duration delay) {
        after(delay, () -> keepCurrent(cache, cache.update(deadlines) ? NEXT_WATCH : WATCH_RETRY));
    }

    @Override
    public void close() {
        executor.shutdownNow();
        watches.forEach(RosterWatches::close);
    }
}
