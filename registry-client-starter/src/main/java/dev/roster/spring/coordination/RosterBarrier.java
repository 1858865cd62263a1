package dev.roster.spring.coordination;

import dev.roster.api.coordination.Barrier;
import dev.roster.client.CoordinationOperations;
import dev.roster.client.SessionKeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.TimeoutException;

/**
 * A distributed barrier at which applications, or their threads, wait for each other: either all proceed or none does.
 * Once open it stays open, and later arrivals pass. It breaks permanently, for all parties, if a waiting party leaves
 * early: its session is lost, its wait times out, or its thread is interrupted. Unlike a
 * {@link java.util.concurrent.CyclicBarrier} it is single-use: for another round it must be
 * {@linkplain #remove removed}, or use a different name, such as that of the run.
 *
 * <p>Every method calls the server. Created by {@link Coordination#barrier}; thread-safe.
 */
public final class RosterBarrier {
    private final CoordinationOperations operations;
    private final SessionKeeper keeper;
    private final String name;
    private final int parties;

    RosterBarrier(CoordinationOperations operations, SessionKeeper keeper, String name, int parties) {
        this.operations = operations;
        this.keeper = keeper;
        this.name = name;
        this.parties = parties;
    }

    /** Returns the number of parties. */
    public int parties() {
        return parties;
    }

    /**
     * Waits until all have arrived, through outages of the server that are shorter than {@code roster.coordination.session-ttl}.
     *
     * @param deadline the maximum wait; a timeout breaks the barrier
     * @throws BrokenBarrierException if a party left before all had arrived, or the session of the application was lost
     * @throws TimeoutException if the wait timed out, or the server was unreachable until the timeout
     * @throws InterruptedException if the thread is interrupted
     * @throws dev.roster.client.RosterRejectedException with {@code parties-mismatch} if other parties specify a
     *     different number
     */
    public void await(Duration deadline) throws InterruptedException, BrokenBarrierException, TimeoutException {
        keeper.awaitBarrier(name, parties, deadline);
    }

    /** Returns the barrier's state and the parties at it; empty if none has arrived yet. */
    public Optional<Barrier> state() {
        return operations.barrier(name);
    }

    /**
     * Removes the barrier, so that its name can be reused.
     *
     * @return false if it does not exist
     * @throws dev.roster.client.RosterRejectedException with {@code conflict} while a party is at the barrier
     */
    public boolean remove() {
        return operations.removeBarrier(name);
    }
}
