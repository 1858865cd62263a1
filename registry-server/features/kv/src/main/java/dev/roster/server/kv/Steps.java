package dev.roster.server.kv;

import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Support for asynchronous changes whose steps run on different threads. */
public final class Steps {

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private Steps() {}

    /** Wraps a step so that it runs with this thread's audit context on any thread. */
    static <T, R> Function<T, R> carried(Function<T, R> step) {
        AuditContext.Act act = AuditContext.ofChange().orElse(null);
        Caller caller = AuditContext.caller().orElse(null);
        return input -> act == null
                ? AuditContext.onBehalfOf(caller, () -> step.apply(input))
                : AuditContext.during(act, () -> step.apply(input));
    }

    /** Unwraps the failure of an earlier step. */
    static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** Returns an exception that means that nothing was done and the caller should retry. */
    public static StoreOverloadedException busy() {
        return new StoreOverloadedException(RETRY_AFTER);
    }
}
