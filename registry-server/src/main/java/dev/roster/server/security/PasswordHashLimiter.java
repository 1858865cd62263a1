package dev.roster.server.security;

import dev.roster.server.security.AccessException.TooManyAttemptsException;
import dev.roster.server.security.AccessException.UndecidedException;
import dev.roster.server.security.LoginThrottle.Attempt;
import dev.roster.server.security.StoreAuthenticator.Pause;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lets few passwords be checked at once, and of one address fewer; whoever has failed often waits for a turn. May be used by any thread.
 */
final class PasswordHashLimiter {

    /** Addresses share this many queues for the check of passwords, so that one that tries many holds up few others. */
    private static final int LANES = 64;

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private final Pause pause;
    private final Semaphore permits;
    private final List<Semaphore> lanes;

    /**
     * Makes it.
     *
     * @param permits how many passwords are checked at once, 1 or more
     * @param pause lets a thread wait
     */
    PasswordHashLimiter(int permits, Pause pause) {
        this.pause = pause;
        this.permits = new Semaphore(permits, true);
        this.lanes = Stream.generate(() -> new Semaphore(Math.max(1, permits / 2), true)).limit(LANES).toList();
    }

    /**
     * Checks a password when it is its turn.
     *
     * @param hadTurn whether the attempt has waited for one already
     * @param known what is known meanwhile, so that nothing has to be checked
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
                    // Others that waited with this one may have failed meanwhile; then it needs a turn as well.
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

    /** Waits for a turn; tells whether one was needed. */
    boolean await(LoginThrottle counted, Attempt attempt) {
        Duration wait = counted.await(attempt);
        if (!wait.isPositive()) {
            return false;
        }
        try {
            pause.pause(wait);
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
