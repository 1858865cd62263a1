package dev.roster.controller;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Reconciles keys in parallel, but each key on one thread at a time. Requests for a waiting key are merged, changes go
 * before all periodic checks but one, and failures are retried with backoff.
 */
final class WorkQueue {
    private static final int PARALLELISM = 8;
    private static final Duration FIRST_RETRY = Duration.ofMillis(125);
    private static final int MAX_DOUBLINGS = 6;
    private static final int QUIET_CONFLICTS = 4;

    private final String subject;
    private final Consumer<String> reconciler;
    private final Problems problems;
    private final Executor executor;
    private final BiConsumer<Duration, Runnable> timer;
    private final Set<String> changed = new LinkedHashSet<>();
    private final Set<String> periodic = new LinkedHashSet<>();
    private final Set<String> running = new HashSet<>();
    /** Those of the running keys that are periodic checks or retries. */
    private final Set<String> rechecking = new HashSet<>();
    private final Set<Delayed> delayed = new HashSet<>();
    private final Map<String, Integer> failures = new ConcurrentHashMap<>();

    private record Delayed(String key, Duration delay) {}

    WorkQueue(String subject, Consumer<String> reconciler, Problems problems, Executor executor,
            BiConsumer<Duration, Runnable> timer) {
        this.subject = subject;
        this.reconciler = reconciler;
        this.problems = problems;
        this.executor = executor;
        this.timer = timer;
    }

    synchronized void add(String key) {
        changed.add(key);
        dispatch();
    }

    /** Adds a key behind all changes. */
    synchronized void recheck(String key) {
        periodic.add(key);
        dispatch();
    }

    synchronized void recheckAfter(String key, Duration delay) {
        Delayed entry = new Delayed(key, delay);
        if (delayed.add(entry)) {
            timer.accept(delay, () -> due(entry));
        }
    }

    private synchronized void due(Delayed entry) {
        delayed.remove(entry);
        recheck(entry.key());
    }

    private void dispatch() {
        // Changes go first, but a steady stream of them must not stop retries and periodic checks.
        if (rechecking.isEmpty()) {
            rechecking.addAll(start(periodic, Math.min(running.size() + 1, PARALLELISM)));
        }
        start(changed, PARALLELISM);
        rechecking.addAll(start(periodic, PARALLELISM / 4));
    }

    private List<String> start(Set<String> waiting, int limit) {
        List<String> keys = waiting.stream().filter(one -> !running.contains(one))
                .limit(Math.max(0, limit - running.size())).toList();
        for (String key : keys) {
            changed.remove(key);
            periodic.remove(key);
            running.add(key);
            executor.execute(() -> reconcile(key));
        }
        return keys;
    }

    private void reconcile(String key) {
        try {
            reconciler.accept(key);
            failures.remove(key);
            problems.resolve(subject + key);
        } catch (RuntimeException e) {
            int count = failures.merge(key, 1, Integer::sum);
            // A conflict usually means that the cache has not seen our own write yet.
            if (count > QUIET_CONFLICTS
                    || !(e instanceof KubernetesClientException rejected && rejected.getCode() == 409)) {
                problems.report(subject + key, e);
            }
            recheckAfter(key, FIRST_RETRY.multipliedBy(1L << Math.min(count - 1, MAX_DOUBLINGS)));
        } finally {
            finished(key);
        }
    }

    private synchronized void finished(String key) {
        running.remove(key);
        rechecking.remove(key);
        dispatch();
    }
}
