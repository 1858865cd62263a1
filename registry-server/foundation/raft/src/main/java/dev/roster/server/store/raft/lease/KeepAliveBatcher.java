package dev.roster.server.store.raft.lease;

import dev.roster.server.store.LeaseId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Combines concurrent keep-alives into one request to the leader. A keep-alive is sent at once unless
 * {@value #MAX_IN_FLIGHT} requests are in flight; then it waits for a response or the next tick. It never joins a request
 * that was already sent, since its TTL must start after the call. Thread-safe.
 */
public final class KeepAliveBatcher {

    static final int MAX_IN_FLIGHT = 2;
    /** A call that would exceed this number of waiting leases is sent alone. */
    static final int MAX_WAITING = 1_000;

    private final Function<Collection<LeaseId>, CompletableFuture<Set<LeaseId>>> leader;
    private final List<Batch> inFlight = new ArrayList<>();
    private Batch waiting = new Batch();
    private boolean closed;

    private static final class Batch {
        final List<LeaseId> ids = new ArrayList<>();
        final CompletableFuture<Set<LeaseId>> unknown = new CompletableFuture<>();
    }

    /**
     * Creates a batcher with nothing in flight.
     *
     * @param leader sends one request, and returns the leases that do not exist
     */
    public KeepAliveBatcher(Function<Collection<LeaseId>, CompletableFuture<Set<LeaseId>>> leader) {
        this.leader = leader;
    }

    /** Renews leases, and returns those of them that do not exist. */
    public CompletableFuture<Set<LeaseId>> keepAlive(Collection<LeaseId> leases) {
        List<LeaseId> ids = List.copyOf(leases);
        Batch joined = null;
        synchronized (this) {
            if (!closed && !ids.isEmpty() && waiting.ids.size() + ids.size() <= MAX_WAITING) {
                joined = waiting;
                joined.ids.addAll(ids);
            }
        }
        if (joined == null) {
            return leader.apply(ids);
        }
        sendWaiting();
        return joined.unknown.thenApply(unknown -> unknown.isEmpty()
                ? Set.of()
                : ids.stream().filter(unknown::contains).collect(Collectors.toSet()));
    }

    /** Sends the waiting batch, so that requests to an unreachable leader do not block requests to a new one. */
    public void tick() {
        synchronized (this) {
            inFlight.clear();
        }
        sendWaiting();
    }

    /** Sends the waiting batch. Later calls are not batched, since there are no more ticks. */
    public void close() {
        synchronized (this) {
            closed = true;
        }
        tick();
    }

    private void sendWaiting() {
        Batch batch;
        synchronized (this) {
            if (waiting.ids.isEmpty() || inFlight.size() >= MAX_IN_FLIGHT) {
                return;
            }
            batch = waiting;
            waiting = new Batch();
            inFlight.add(batch);
        }
        var _ = CompletableFuture.completedFuture(batch.ids).thenCompose(leader).whenComplete((unknown, error) -> {
            synchronized (this) {
                inFlight.remove(batch);
            }
            if (error == null) {
                batch.unknown.complete(unknown);
            } else {
                batch.unknown.completeExceptionally(error);
            }
            sendWaiting();
        });
    }
}
