package dev.roster.client;

import dev.roster.api.Page;
import dev.roster.api.coordination.Barrier;
import dev.roster.api.coordination.BarrierState;
import dev.roster.api.coordination.Claim;
import dev.roster.api.coordination.ClaimQueue;
import dev.roster.api.coordination.ClaimSummary;
import dev.roster.api.coordination.CoordinationSession;
import dev.roster.api.coordination.Counter;
import dev.roster.api.coordination.QueueItem;
import dev.roster.api.coordination.QueueState;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sessions of one namespace, and their claims. Thread-safe. Every method calls the server, blocks until it responds,
 * and throws a {@link RosterException} on failure. To hold a claim, prefer {@link RosterClient#keepSession}, which
 * keeps a session alive and reports its loss.
 */
public interface CoordinationOperations {

    /**
     * Opens a session.
     *
     * @param ttl how long it lives without being kept alive, 1 s to 1 h
     * @param name display name, possibly empty
     */
    CoordinationSession openSession(Duration ttl, String name);

    /**
     * Resets a session's time to live, counted from no earlier than this call.
     *
     * @throws RosterRejectedException with {@code session-not-found} if it has ended
     */
    void keepSessionAlive(String session);

    /**
     * Ends a session and releases everything that it holds.
     *
     * @throws RosterRejectedException with {@code session-not-found} if it has ended
     */
    void endSession(String session);

    /** Returns a page of the sessions, by id. */
    Page<CoordinationSession> sessions(PageRequest page);

    /**
     * Claims a resource, and waits until it is acquired or the wait times out. After a timeout the claim keeps its
     * place in the queue. The call is idempotent: repeat it to continue waiting.
     *
     * @param claim name of the claim, preferably random
     * @param session the session that will hold the claim
     * @param queue whether to queue if another client holds the resource
     * @param wait at most 25 s
     * @throws RosterRejectedException with {@code already-held} if another client holds it and the claim does not
     *     queue; with {@code session-not-found} or {@code claim-not-found} if these ended meanwhile
     */
    Claim claim(ClaimSpec wanted, String claim, String session, boolean queue, Duration wait);

    /**
     * Ends a claim, whether it is held or waiting.
     *
     * @throws RosterRejectedException with {@code claim-not-found} if it has ended
     */
    void endClaim(ClaimKind kind, String name, String claim);

    /**
     * Replaces the value that the leader of an election publishes.
     *
     * @throws RosterRejectedException with {@code claim-not-found} or {@code conflict} if the claim is not held
     */
    Claim proclaim(String election, String claim, String value);

    /** Returns the holders and waiters of a resource. */
    ClaimQueue claims(ClaimKind kind, String name);

    /** Returns a page of the claimed resources, by name. */
    Page<ClaimSummary> claimed(ClaimKind kind, PageRequest page);

    /**
     * Sets how many permits a semaphore has.
     *
     * @throws RosterRejectedException with {@code conflict} if more are held or waited for
     */
    ClaimQueue defineSemaphore(String name, int limit);

    /**
     * Removes a semaphore.
     *
     * @throws RosterRejectedException with {@code conflict} while it is claimed, {@code semaphore-not-found} if there is none
     */
    void removeSemaphore(String name);

    /**
     * Arrives at a barrier, and waits until it opens or the wait times out. The arrival remains after a timeout. The
     * call is idempotent: repeat it to continue waiting. Applications should prefer {@link SessionKeeper#awaitBarrier}.
     *
     * @param arrival name of the arrival, preferably random
     * @param session the session that the arrival belongs to
     * @param parties the number of parties, 1 to 1,000
     * @param wait at most 25 s
     * @throws RosterRejectedException with {@code barrier-broken} if a party left before all had arrived,
     *     {@code parties-mismatch} if other parties specify a different number, {@code session-not-found} if the
     *     session has ended
     */
    BarrierState arrive(String barrier, String arrival, String session, int parties, Duration wait);

    /**
     * Leaves a barrier, which breaks it unless it is open.
     *
     * @return the barrier as it was left
     * @throws RosterRejectedException with {@code claim-not-found} if there is no such arrival
     */
    BarrierState leaveBarrier(String barrier, String arrival);

    /** Returns a barrier and the parties at it. */
    Optional<Barrier> barrier(String name);

    /** Returns a page of the barriers, by name. */
    Page<BarrierState> barriers(PageRequest page);

    /**
     * Removes a barrier, so that its name can be reused.
     *
     * @return false if it does not exist
     * @throws RosterRejectedException with {@code conflict} while a party is at the barrier
     */
    boolean removeBarrier(String name);

    /** Returns a counter; one that was never changed is 0. */
    Counter counter(String name);

    /**
     * Adds to a counter. Not retried if the response is lost.
     *
     * @throws RosterRejectedException with {@code conflict} if the sum does not fit into 64 bits
     */
    Counter addToCounter(String name, long delta);

    /** Sets a counter. */
    Counter setCounter(String name, long value);

    /**
     * Sets a counter if it has the expected value. Not retried if the response is lost.
     *
     * @return empty if it was set, otherwise its current value
     */
    OptionalLong compareAndSetCounter(String name, long expected, long value);

    /**
     * Puts an item at the end of a queue. Not retried if the response is lost.
     *
     * @param capacity the capacity of the queue if it does not exist yet, 1 to 10,000
     * @return empty if the queue is full
     */
    Optional<QueueItem> offer(String queue, String value, int capacity);

    /**
     * Takes the first available item of a queue, and reserves it until it is acknowledged or the session ends. If the
     * response is lost, it stays taken for as long as the session lives.
     *
     * @param wait at most 25 s
     * @return empty if there was none
     */
    Optional<QueueItem> take(String queue, String session, Duration wait);

    /**
     * Removes and returns the first item of a queue. If the response is lost, so is the item.
     *
     * @param wait at most 25 s
     * @return empty if there was none
     */
    Optional<QueueItem> poll(String queue, Duration wait);

    /** Removes an item that was taken; false if the session does not have it any more. */
    boolean acknowledge(String queue, long id, String session);

    /** Puts a taken item back in its original position; false if the session no longer holds it. */
    boolean giveBack(String queue, long id, String session);

    /** Returns how full a queue is. */
    QueueState queue(String name);
}
