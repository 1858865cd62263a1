package dev.roster.controller;

import dev.roster.client.Consistency;
import dev.roster.client.RosterClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/** The clients, caches and threads for one Roster namespace during one term as leader. Closing it stops all its work. */
final class SyncContext implements AutoCloseable {
    /** How often Roster is asked for what it has no stream for. */
    static final Duration POLL = Duration.ofSeconds(5);

    private final Clients clients;
    private final RosterClient roster;
    private final Ownership ownership;
    private final Problems problems;
    private final ExecutorService executor;
    private final List<ResourceCache<?>> caches = new ArrayList<>();
    private final List<RosterWatches> watches = new ArrayList<>();

    SyncContext(Clients clients, String rosterNamespace, Ownership ownership, Problems problems,
            ThreadFactory threads) {
        this.clients = clients;
        this.roster = clients.roster().inNamespace(rosterNamespace).withConsistency(Consistency.LINEARIZABLE);
        this.ownership = ownership;
        this.problems = problems;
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

    <T extends HasMetadata> ResourceCache<T> cache(String kind, String namespace, Informable<T> source) {
        var cache = new ResourceCache<>(kind, namespace, source, problems);
        caches.add(cache);
        return cache;
    }

    WorkQueue queue(String subject, Consumer<String> reconciler) {
        return new WorkQueue(subject, reconciler, problems, task -> after(Duration.ZERO, task), this::after);
    }

    /** Creates watches for a queue. Its reconciler adds a name after a successful read, so denied names stay out. */
    RosterWatches watches(WorkQueue queue, RosterWatches.Starter starter) {
        var created = new RosterWatches(() -> clients.openRoster(roster.namespace()), starter);
        watches.add(created);
        every(POLL, "Check of Roster's streams", () -> created.removeRejected().forEach(queue::recheck));
        return created;
    }

    /** Deletes an object, unless it has changed or been replaced since it was read. */
    void delete(HasMetadata object) {
        kubernetes().resource(object).lockResourceVersion(object.getMetadata().getResourceVersion()).delete();
    }

    /** Runs a task now and then periodically; sooner after a failure. */
    void every(Duration period, String subject, Runnable task) {
        after(Duration.ZERO, () -> {
            problems.attempt(subject, task);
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
        caches.forEach(ResourceCache::start);
        every(POLL, "Check of Kubernetes' watches", () -> caches.forEach(ResourceCache::check));
    }

    @Override
    public void close() {
        executor.shutdownNow();
        caches.forEach(ResourceCache::stop);
        watches.forEach(RosterWatches::close);
    }
}
