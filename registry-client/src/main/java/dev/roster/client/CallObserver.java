package dev.roster.client;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Observes each call to the server once, however often it is retried. The watch stream and its acknowledgements do not
 * count as calls. Runs on the calling thread, so it must not block; its exceptions propagate to the caller.
 */
@FunctionalInterface
public interface CallObserver {

    /**
     * Called when a call begins.
     *
     * @param headers takes names and values of headers that are sent with each attempt, such as those of a trace
     * @return the callback for the call's retries and outcome
     */
    Observed begin(ObservedCall call, BiConsumer<String, String> headers);

    /**
     * A call.
     *
     * @param method HTTP method
     * @param route path below {@code /api/v1} with the names of fields in place of their values, such as
     *     {@code /namespaces/{namespace}/services}; there are some dozens of them
     */
    record ObservedCall(String method, String route) {}

    /** A call in progress. */
    interface Observed {

        /** Called when an attempt has failed and the call is retried. */
        void repeated(String reason);

        /**
         * Called when the call has ended.
         *
         * @param failure the exception that the caller gets, null on success
         */
        void ended(@Nullable RuntimeException failure);
    }

    /** Returns an observer that does nothing. */
    static CallObserver none() {
        return (call, headers) -> Unobserved.CALL;
    }
}
