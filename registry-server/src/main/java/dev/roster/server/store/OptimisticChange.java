package dev.roster.server.store;

import java.util.Optional;
import java.util.function.Function;

/**
 * Changes that are decided by what was read, and made only if that is still so (optimistic locking): a transaction compares it.
 * When somebody else was first, it is decided anew by what is there now.
 *
 * <p>A few callers have a loop of their own with the same limit, since they need no new view: a transaction that fails can tell what is there.
 */
public final class OptimisticChange {

    /** Most attempts; each one fails only because somebody else's change succeeded. */
    public static final int MAX_ATTEMPTS = 16;

    private OptimisticChange() {}

    /** One attempt by what this member's replica shows, which may be behind, or by what is there now. */
    @FunctionalInterface
    public interface Attempt<T> {

        /**
         * Makes the attempt.
         *
         * @param isPresent whether the view shows what is there now: only by such a one may something be refused
         * @return what came of it; empty if somebody else was first, or if a view of the present is needed
         */
        Optional<T> make(ReadView view, boolean isPresent);
    }

    /**
     * Decides by what is there now.
     *
     * @param attempt returns what came of it, empty if somebody else was first
     * @return empty if others were first all the time
     */
    public static <T> Optional<T> byThePresent(Store store, Function<ReadView, Optional<T>> attempt) {
        return byThePresent(store, MAX_ATTEMPTS, attempt);
    }

    /** Decides by what is there now, where so many compete that it may take more attempts than elsewhere. */
    public static <T> Optional<T> byThePresent(Store store, int attempts, Function<ReadView, Optional<T>> attempt) {
        Optional<T> done = Optional.empty();
        for (int i = 0; i < attempts && done.isEmpty(); i++) {
            done = attempt.apply(Outcome.await(store.linearizableView()));
        }
        return done;
    }

    /** Decides by this member's replica first, which costs no message, and by what is there now if that does not do. */
    public static <T> Optional<T> byTheReplica(Store store, Attempt<T> attempt) {
        Optional<T> done = attempt.make(store.view(), false);
        return done.isPresent() ? done : byThePresent(store, view -> attempt.make(view, true));
    }
}
