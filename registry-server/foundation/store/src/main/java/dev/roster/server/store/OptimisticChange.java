package dev.roster.server.store;

import java.util.Optional;
import java.util.function.Function;

/**
 * Retry loops for optimistic locking: read, decide, and commit a transaction that compares what was read. After a
 * conflict, the decision is repeated on the current state.
 *
 * <p>A few callers have their own loop with the same limit, since they need no new view: a failed transaction can
 * return the current state.
 */
public final class OptimisticChange {

    /** Maximum number of attempts; each one fails only because a concurrent change succeeded. */
    public static final int MAX_ATTEMPTS = 16;

    private OptimisticChange() {}

    /** One attempt, based on the local replica (possibly stale) or on a linearizable view. */
    @FunctionalInterface
    public interface Attempt<T> {

        /**
         * Runs the attempt.
         *
         * @param isPresent whether the view is linearizable; only then may a request be rejected
         * @return the result; empty after a conflict, or if a linearizable view is needed
         */
        Optional<T> make(ReadView view, boolean isPresent);
    }

    /**
     * Runs attempts on linearizable views.
     *
     * @param attempt returns the result, or empty after a conflict
     * @return empty if every attempt conflicted
     */
    public static <T> Optional<T> byThePresent(Store store, Function<ReadView, Optional<T>> attempt) {
        return byThePresent(store, MAX_ATTEMPTS, attempt);
    }

    /** Runs attempts on linearizable views, with a custom limit for highly contended keys. */
    public static <T> Optional<T> byThePresent(Store store, int attempts, Function<ReadView, Optional<T>> attempt) {
        Optional<T> done = Optional.empty();
        for (int i = 0; i < attempts && done.isEmpty(); i++) {
            done = attempt.apply(Outcome.await(store.linearizableView()));
        }
        return done;
    }

    /** Tries the local replica first, which needs no round trip, then falls back to linearizable views. */
    public static <T> Optional<T> byTheReplica(Store store, Attempt<T> attempt) {
        Optional<T> done = attempt.make(store.view(), false);
        return done.isPresent() ? done : byThePresent(store, view -> attempt.make(view, true));
    }
}
