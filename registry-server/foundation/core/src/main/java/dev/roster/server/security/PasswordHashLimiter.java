package dev.roster.server.security;

import dev.roster.server.platform.Pause;
import dev.roster.server.security.AccessException.TooManyAttemptsException;
import dev.roster.server.security.AccessException.UndecidedException;
import dev.roster.server.security.LoginThrottle.Attempt;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Limits concurrent password checks, in total and per address, and delays throttled attempts. Thread-safe. */
final class PasswordHashLimiter {

    /** Addresses are hashed onto this many queues, so that one busy address delays few others. */
    private static final int LANES = 64;

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private final Pause pause;
    private final Semaphore permits;
    private final List<Semaphore> lanes;

    /**
     * Creates the limiter.
     *
     * @param permits the number of concurrent checks, 1 or more
     * @param pause sleeps the calling thread
     */
    PasswordHashLimiter(int permits, Pause pause) {
        this.pause = pause;
        this.permits = new Semaphore(permits, true);
        this.lanes = Stream.generate(() -> new Semaphore(Math.max(1, permits / 2), true)).limit(LANES).toList();
    }

    /**
     * Runs a password check once permits and rate limiting allow it.
     *
     * @param hadTurn whether the attempt has already waited for a turn
     * @param known returns a result cached in the meantime, which saves the check
     */
    <T> T take(LoginThrottle counted, Attempt attempt, boolean hadTurn, Supplier<Optional<T>> known,
            Supplier<T> check) {
        Semaphore lane = lanes.get(Math.floorMod(attempt.network().hashCode(), LANES));
        boolean hasTurn = hadTurn;
        while (true) {
            acquire(lane);
            try {
                acquire(permits);
                try {
                    Optional<T> meanwhile = known.get();
                    if (meanwhile.isPresent()) {
                        return meanwhile.get();
                    }
                    // Attempts queued ahead of this one may have failed; then this one is throttled too.
                    if (hasTurn || !counted.isSlow(attempt)) {
                        return check.get();
                    }
                } finally {
                    permits.release();
                }
            } finally {
                lane.release();
            }
            hasTurn = await(counted, attempt);
        }
    }

    /** Waits for a turn; returns whether one was needed. */
    boolean await(LoginThrottle counted, Attempt attempt) {
        Duration wait = counted.await(attempt);
        if (!wait.isPositive()) {
            return false;
        }
        try {
            pause.sleep(wait);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TooManyAttemptsException(wait);
        }
    }

    private static void acquire(Semaphore places) {
        try {
            if (places.tryAcquire(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw UndecidedException.busy(LONGEST_WAIT);
    }
}
