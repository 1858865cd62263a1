package dev.roster.spring.coordination;

import dev.roster.client.ClaimSpec;
import dev.roster.client.HeldClaim;
import dev.roster.client.SessionKeeper;
import java.time.Duration;
import java.util.Optional;

/**
 * A semaphore that all applications share. Permits are granted in request order, so a request for many is not starved.
 * Permits that are held are lost with the session of the application, which {@link HeldClaim#isHeld} reports. Created
 * by {@link Coordination#semaphore}; thread-safe.
 */
public final class RosterSemaphore {
    private final SessionKeeper keeper;
    private final String name;
    private final int limit;

    RosterSemaphore(SessionKeeper keeper, String name, int limit) {
        this.keeper = keeper;
        this.name = name;
        this.limit = limit;
    }

    /**
     * Waits for a permit. Closing the returned claim releases it.
     *
     * @throws InterruptedException if the thread is interrupted; nothing is held then
     * @throws dev.roster.client.RosterRejectedException with {@code limit-mismatch} if other clients specify a
     *     different number of permits
     */
    public HeldClaim acquire() throws InterruptedException {
        return acquire(1);
    }

    /** Waits for several permits, all or none. */
    public HeldClaim acquire(int permits) throws InterruptedException {
        return keeper.claim(ClaimSpec.permits(name, permits, limit));
    }

    /**
     * Acquires permits if enough become available within a timeout.
     *
     * @param wait zero does not wait
     * @return empty if there were too few
     */
    public Optional<HeldClaim> tryAcquire(int permits, Duration wait) throws InterruptedException {
        return keeper.tryClaim(ClaimSpec.permits(name, permits, limit), wait);
    }
}
