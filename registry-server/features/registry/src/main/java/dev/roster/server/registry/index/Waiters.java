package dev.roster.server.registry.index;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Waiters for a change, by topic: a folded service name, {@link #ANY} or {@link #CATALOG}. Each belongs to a
 * long-running call, and those are bounded. Thread-safe.
 */
final class Waiters {
    static final String ANY = "(any)";
    static final String CATALOG = "(catalog)";

    private final Executor executor;
    private final Map<String, Set<Waiter>> byTopic = new HashMap<>();

    record Waiter(String topic, long seen, CompletableFuture<Void> woken) {

        boolean isDue(IndexState state) {
            return seen < switch (topic) {
                case ANY -> state.changedAt();
                case CATALOG -> state.catalogChangedAt();
                default -> state.changedAt(topic, _ -> true);
            };
        }
    }

    Waiters(Executor executor) {
        this.executor = executor;
    }

    /** Adds a waiter, which is removed when its future completes in any way. */
    synchronized Waiter add(String topic, long seen) {
        Waiter waiter = new Waiter(topic, seen, new CompletableFuture<>());
        byTopic.computeIfAbsent(topic, _ -> new HashSet<>()).add(waiter);
        var _ = waiter.woken.whenComplete((_, _) -> remove(waiter));
        return waiter;
    }

    /** Wakes the waiters on these topics that have not yet seen this state. */
    void wake(Collection<String> topics, IndexState state) {
        topics.forEach(topic -> of(topic).forEach(waiter -> wake(waiter, state)));
    }

    /** Wakes a waiter that has not seen this state. It continues on the executor, so it delays no others. */
    void wake(Waiter waiter, IndexState state) {
        if (waiter.isDue(state)) {
            remove(waiter);
            executor.execute(() -> waiter.woken.complete(null));
        }
    }

    synchronized Set<String> topics() {
        return Set.copyOf(byTopic.keySet());
    }

    synchronized int count() {
        return byTopic.values().stream().mapToInt(Set::size).sum();
    }

    private synchronized List<Waiter> of(String topic) {
        return List.copyOf(byTopic.getOrDefault(topic, Set.of()));
    }

    private synchronized void remove(Waiter waiter) {
        Set<Waiter> waiting = byTopic.get(waiter.topic);
        if (waiting != null && waiting.remove(waiter) && waiting.isEmpty()) {
            byTopic.remove(waiter.topic);
        }
    }
}
